package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Holds back a successful response until the change behind it is confirmed. RocketMQ writes the response to a pop into the channel itself,
 * possibly much later, so it gets a stand-in for the channel.
 *
 * @param confirmation takes the response's body, if it has one on the heap
 * @param unconfirmed replaces a response whose confirmation has failed
 */
@NullMarked
record DelayedResponse(
        ChannelHandlerContext client,
        RemotingCommand request,
        Function<byte[], CompletableFuture<Void>> confirmation,
        Supplier<RemotingCommand> unconfirmed) {

    void process(NettyRequestProcessor processor) throws Exception {
        Channel channel = standIn(
                Channel.class,
                client.channel(),
                (method, arguments) -> method.equals("writeAndFlush") && arguments.length == 1
                        ? Optional.of(write(arguments[0]))
                        : Optional.empty());
        ChannelHandlerContext ctx = standIn(
                ChannelHandlerContext.class,
                client,
                (method, arguments) -> method.equals("channel") ? Optional.of(channel) : Optional.empty());
        RemotingCommand response = processor.processRequest(ctx, request);
        if (request.isOnewayRPC()) {
            var _ = confirmation.apply(new byte[0]);
        } else if (response != null) {
            WriteAnswers.send(ctx, request, response);
        }
    }

    private ChannelFuture write(Object message) {
        Channel channel = client.channel();
        byte[] body = new byte[0];
        if (message instanceof RemotingCommand command) {
            if (!command.isResponseType() || command.getCode() != ResponseCode.SUCCESS) {
                return channel.writeAndFlush(message);
            }
            body = Objects.requireNonNullElse(command.getBody(), body);
        }
        ChannelPromise written = channel.newPromise();
        CompletableFuture.completedFuture(body).thenCompose(confirmation).whenComplete((confirmed, failure) -> {
            if (failure == null) {
                channel.writeAndFlush(message, written);
            } else {
                // RocketMQ's listener releases the messages.
                written.setFailure(failure);
                WriteAnswers.send(client, request, unconfirmed.get());
            }
        });
        return written;
    }

    private static <T> T standIn(Class<T> type, T real, BiFunction<String, Object[], Optional<Object>> overrides) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Optional<Object> result = overrides.apply(method.getName(), arguments);
                    try {
                        return result.isPresent() ? result.get() : method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNullElse(e.getCause(), e);
                    }
                }));
    }
}
