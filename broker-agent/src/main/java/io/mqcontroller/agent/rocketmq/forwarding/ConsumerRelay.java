package io.mqcontroller.agent.rocketmq.forwarding;

import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Passes what consumers ask of a broker that has closed its store on to the new master. They look for that one every
 * 30 s, and would stand still until then.
 */
public final class ConsumerRelay implements NettyRequestProcessor {
    static final int[] CODES = {
        RequestCode.PULL_MESSAGE,
        RequestCode.LITE_PULL_MESSAGE,
        RequestCode.QUERY_CONSUMER_OFFSET,
        RequestCode.SEARCH_OFFSET_BY_TIMESTAMP,
        RequestCode.GET_MAX_OFFSET,
        RequestCode.GET_MIN_OFFSET,
        RequestCode.LOCK_BATCH_MQ,
        RequestCode.UNLOCK_BATCH_MQ,
        RequestCode.POP_MESSAGE,
        RequestCode.ACK_MESSAGE,
        RequestCode.BATCH_ACK_MESSAGE,
        RequestCode.CHANGE_MESSAGE_INVISIBLETIME,
        RequestCode.NOTIFICATION
    };

    /** As long as consumers wait for a pull that finds nothing. */
    static final long TIMEOUT_MS = 30_000;

    private final Forwarder forwarder;
    private final Supplier<Optional<String>> successor;
    private final HeldOffsetQueries offsetQueries;
    private volatile Optional<String> master = Optional.empty();

    /** @param successor address of the master that clients are told of now, if it is another broker; may block */
    public ConsumerRelay(Forwarder forwarder, Supplier<Optional<String>> successor, HeldOffsetQueries offsetQueries) {
        this.offsetQueries = offsetQueries;
        this.forwarder = forwarder;
        this.successor = successor;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        Optional<RemotingCommand> rejection = offsetQueries.rejection(request);
        if (rejection.isPresent()) {
            return rejection.get();
        }
        Optional<String> target = master.isPresent() ? master : successor.get();
        master = target;
        if (target.isPresent() && !ProxyForwarder.isForwarded(request)) {
            new ForwardedRequest(ctx, request, target.get(), () -> tryLater(ctx, request)).send(forwarder, TIMEOUT_MS);
        } else {
            tryLater(ctx, request);
        }
        return null;
    }

    private void tryLater(ChannelHandlerContext ctx, RemotingCommand request) {
        master = Optional.empty();
        if (request.getCode() == RequestCode.QUERY_CONSUMER_OFFSET) {
            offsetQueries.hold(ctx, request);
            return;
        }
        SendRelay.answer(
                ctx,
                request,
                RemotingCommand.createResponseCommand(
                        ResponseCode.SYSTEM_BUSY, "this broker has exited, and there is no new master yet"));
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
