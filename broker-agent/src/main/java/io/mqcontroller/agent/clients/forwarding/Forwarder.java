package io.mqcontroller.agent.clients.forwarding;

import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Sends a client's request to another broker, which authenticates and authorizes it as if the client had sent it there. */
public interface Forwarder {
    /**
     * Does not wait for the broker; may wait for the name service.
     *
     * @param inTurn is asked right before the request joins a connection, after the failures of all earlier connections were reported
     * @return the response; fails with {@link NotSentException} if the broker cannot have received the request
     */
    CompletableFuture<RemotingCommand> forward(
            ChannelHandlerContext client,
            RemotingCommand request,
            String broker,
            long timeoutMs,
            BooleanSupplier inTurn);

    /** The same for a request whose order does not matter. */
    default CompletableFuture<RemotingCommand> forward(
            ChannelHandlerContext client, RemotingCommand request, String broker, long timeoutMs) {
        return forward(client, request, broker, timeoutMs, () -> true);
    }

    /** Opens this client's connection to a broker, and completes when the broker responds on it. May wait for the name service. */
    CompletableFuture<Void> connect(ChannelHandlerContext client, String broker);

    /**
     * Makes a broker drop this client's polls. They fail when it has done so, or does not react. A response that is on its way still
     * arrives.
     */
    void withdrawPolls(ChannelHandlerContext client, String broker);

    /** Reports that a request has not left this broker, so that sending it again cannot duplicate it. */
    final class NotSentException extends Exception {
        private static final long serialVersionUID = 1;

        public NotSentException(String reason) {
            super(reason);
        }
    }
}
