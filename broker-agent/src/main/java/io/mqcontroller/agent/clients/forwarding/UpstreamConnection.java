package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.forwarding.Forwarder.NotSentException;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.peers.ProxyHeader;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.remoting.netty.NettyDecoder;
import org.apache.rocketmq.remoting.netty.NettyEncoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Carries requests between one client and one broker, both ways. It runs on the client's event loop, and ends after the client's channel. */
final class UpstreamConnection extends ChannelInboundHandlerAdapter {
    private static final int CONNECT_TIMEOUT_MS = 2_000;
    /** As long as a broker waits for a client's response. */
    private static final long CLIENT_TIMEOUT_MS = 10_000;

    private static final List<Integer> POLLS = RequestCodes.where(RequestKind::isPoll);

    private final InetSocketAddress broker;
    private final Channel client;
    private final Channel channel;
    private final long closeWithinMs;
    private final Set<Integer> pendingPolls = new HashSet<>();
    private final Map<Integer, CompletableFuture<RemotingCommand>> pending = new HashMap<>();

    /** A request waits here until the socket takes it, because Netty's buffer would keep its bytes after its timeout. */
    private final SequencedMap<Integer, Outgoing> unsent = new LinkedHashMap<>();

    private final Set<Integer> pendingOneWay = new HashSet<>();

    private State state = State.CONNECTING;
    private boolean closesWhenIdle;

    /** @param oneWay whether the client awaits no response */
    record Outgoing(RemotingCommand request, boolean oneWay, Runnable beforeWrite) {}

    private enum State {
        CONNECTING,
        OPEN,
        /** It was never open, so nothing was sent. */
        FAILED,
        CLOSED
    }

    UpstreamConnection(
            Channel client,
            InetSocketAddress broker,
            ProxyHeader header,
            Optional<SslContext> tls,
            long closeWithinMs) {
        this.closeWithinMs = closeWithinMs;
        this.broker = broker;
        this.client = client;
        ChannelFuture connect = new Bootstrap()
                .group(client.eventLoop())
                .channel(client.getClass())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .handler(new NettyEncoder())
                .connect(broker);
        channel = connect.channel();
        connect.addListener(connected -> {
            if (connected.isSuccess()) {
                begin(header, tls);
            } else {
                end();
            }
        });
    }

    private void begin(ProxyHeader header, Optional<SslContext> tls) {
        ChannelFutureListener clientClosed = closed -> closeWhenIdle();
        channel.closeFuture().addListener(closed -> {
            client.closeFuture().removeListener(clientClosed);
            end();
        });
        client.closeFuture().addListener(clientClosed);
        channel.pipeline().addLast(new NettyDecoder(), this);
        // The header precedes the TLS handshake.
        channel.writeAndFlush(Unpooled.wrappedBuffer(header.encode()));
        if (tls.isEmpty()) {
            open();
            return;
        }
        // Only a handler that names its peer resumes a session.
        SslHandler encryption =
                tls.get().newHandler(channel.alloc(), broker.getAddress().getHostAddress(), broker.getPort());
        channel.pipeline().addFirst(encryption);
        encryption.handshakeFuture().addListener(this::onHandshake);
    }

    private void onHandshake(Future<?> handshake) {
        if (handshake.isSuccess()) {
            open();
        } else {
            channel.close();
        }
    }

    private void open() {
        if (state == State.CONNECTING) {
            state = State.OPEN;
            writeUnsent();
        }
    }

    private void writeUnsent() {
        while (state == State.OPEN && !unsent.isEmpty() && channel.isWritable()) {
            Outgoing next = unsent.pollFirstEntry().getValue();
            if (client.isActive() || next.oneWay()) {
                write(next);
            }
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        writeUnsent();
    }

    private void end() {
        state = state == State.OPEN ? State.CLOSED : State.FAILED;
        unsent.clear();
        List.copyOf(pending.values()).forEach(this::fail);
    }

    private void fail(CompletableFuture<?> response) {
        response.completeExceptionally(
                state == State.FAILED
                        ? new NotSentException("cannot connect to " + broker)
                        : new IOException(broker + " closed the connection"));
    }

    boolean leadsTo(InetSocketAddress address) {
        return broker.equals(address) && !closesWhenIdle && (state == State.CONNECTING || state == State.OPEN);
    }

    void send(Outgoing outgoing, CompletableFuture<RemotingCommand> response) {
        RemotingCommand request = outgoing.request();
        if (state == State.FAILED || state == State.CLOSED) {
            response.completeExceptionally(new NotSentException("cannot connect to " + broker));
            return;
        }
        pending.put(request.getOpaque(), response);
        if (outgoing.oneWay()) {
            pendingOneWay.add(request.getOpaque());
        }
        if (POLLS.contains(request.getCode())) {
            pendingPolls.add(request.getOpaque());
        }
        response.whenComplete((received, failure) -> channel.eventLoop().execute(() -> forget(request)));
        unsent.put(request.getOpaque(), outgoing);
        writeUnsent();
    }

    private void write(Outgoing outgoing) {
        outgoing.beforeWrite().run();
        channel.writeAndFlush(outgoing.request()).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    private void forget(RemotingCommand request) {
        pending.remove(request.getOpaque());
        // A request that has timed out is not sent: the client may have sent it elsewhere.
        unsent.remove(request.getOpaque());
        pendingPolls.remove(request.getOpaque());
        pendingOneWay.remove(request.getOpaque());
        if (closesWhenIdle) {
            closeWhenIdle();
        }
    }

    /**
     * Waits for all requests but polls. Once the client has gone, it waits only for one-way requests: the close makes the broker drop
     * the others.
     */
    void closeWhenIdle() {
        closesWhenIdle = true;
        if (client.isActive() ? pending.size() > pendingPolls.size() : !pendingOneWay.isEmpty()) {
            return;
        }
        if (pending.isEmpty()
                || !client.isActive()
                || state != State.OPEN
                || !(channel instanceof DuplexChannel socket)) {
            channel.close();
        } else if (!socket.isOutputShutdown()) {
            // The broker closes its side after its last response. A pop whose response is lost hides its messages.
            socket.shutdownOutput();
            channel.eventLoop().schedule(() -> channel.close(), closeWithinMs, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (message instanceof RemotingCommand response && response.isResponseType()) {
            Optional.ofNullable(pending.get(response.getOpaque())).ifPresent(waiting -> waiting.complete(response));
        } else if (message instanceof RemotingCommand request) {
            callClient(ctx, request);
        }
    }

    /** Delivers a reply, a transaction check or a notice of the master. */
    private void callClient(ChannelHandlerContext ctx, RemotingCommand request) {
        RemotingCommand copy = RemotingCommand.createRequestCommand(request.getCode(), null);
        copy.setExtFields(request.getExtFields());
        copy.setBody(request.getBody());
        if (request.isOnewayRPC()) {
            copy.markOnewayRPC();
            client.writeAndFlush(copy);
            return;
        }
        ClientCalls.of(client)
                .call(copy, CLIENT_TIMEOUT_MS)
                .thenAccept(received -> WriteAnswers.send(ctx, request, received));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.close();
    }
}
