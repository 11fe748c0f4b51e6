package io.mqcontroller.agent.clients.forwarding;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.remoting.netty.NettyDecoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/** Sends requests to one client, and takes their responses out of its connection. RocketMQ's own calls can block an event loop. */
@NullMarked
final class ClientCalls extends ChannelInboundHandlerAdapter {
    private final Channel client;
    private final Map<Integer, CompletableFuture<RemotingCommand>> pending = new ConcurrentHashMap<>();

    private ClientCalls(Channel client) {
        this.client = client;
    }

    /** To be called on the client's event loop. */
    @SuppressWarnings("deprecation") // The way in which RocketMQ gives its handlers executors of their own.
    static ClientCalls of(Channel client) {
        ClientCalls calls = client.pipeline().get(ClientCalls.class);
        if (calls == null) {
            calls = new ClientCalls(client);
            ChannelHandlerContext decoder = client.pipeline().context(NettyDecoder.class);
            if (decoder != null) {
                client.pipeline().addAfter(decoder.executor(), decoder.name(), "mqagent-client-calls", calls);
            }
        }
        return calls;
    }

    CompletableFuture<RemotingCommand> call(RemotingCommand request, long timeoutMs) {
        CompletableFuture<RemotingCommand> response = new CompletableFuture<>();
        pending.put(request.getOpaque(), response);
        client.writeAndFlush(request);
        return response.orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
                .whenComplete((received, failure) -> pending.remove(request.getOpaque()));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        CompletableFuture<RemotingCommand> waiting =
                message instanceof RemotingCommand response && response.isResponseType()
                        ? pending.get(response.getOpaque())
                        : null;
        if (waiting == null) {
            ctx.fireChannelRead(message);
        } else {
            waiting.complete((RemotingCommand) message);
        }
    }
}
