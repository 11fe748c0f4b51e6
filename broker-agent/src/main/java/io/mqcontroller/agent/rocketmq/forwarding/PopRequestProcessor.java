package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.mqcontroller.agent.rocketmq.fencing.WriteHolder;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.tables.FollowedMaster;
import io.mqcontroller.agent.spi.WritePermit;
import io.netty.channel.ChannelHandlerContext;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Forwards the requests of pop consumers, which include all gRPC consumers, from a former master to the current one. A slave would
 * deliver messages and confirm their acknowledgements without storing either, so that they are delivered again and again.
 *
 * @param processor RocketMQ's own, which also serves pops while there is no master to forward to
 * @param held holds requests during a switchover
 * @param following the master that this broker follows
 */
public record PopRequestProcessor(
        NettyRequestProcessor processor,
        WritesInProgress writes,
        WriteHolder held,
        Supplier<Optional<FollowedMaster>> following,
        Forwarder forwarder)
        implements NettyRequestProcessor {
    static final int[] CODES = {
        RequestCode.POP_MESSAGE,
        RequestCode.ACK_MESSAGE,
        RequestCode.BATCH_ACK_MESSAGE,
        RequestCode.CHANGE_MESSAGE_INVISIBLETIME
    };

    static boolean handles(RemotingCommand request) {
        return Arrays.stream(CODES).anyMatch(code -> code == request.getCode());
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        // Counted as a write: a switchover would otherwise reject its append, which RocketMQ reports as success.
        long ticket = writes.begin();
        try {
            if (ticket != WritePermit.REFUSED) {
                return processor.processRequest(ctx, request);
            }
        } finally {
            writes.end();
        }
        if (ProxyForwarder.isForwarded(request)) {
            // This broker may be elected but not master yet; the former master retries.
            return WriteAnswers.refused(request);
        }
        if (held.take(ctx, request)) {
            return null;
        }
        Optional<FollowedMaster> master = following.get().filter(FollowedMaster::answers);
        if (master.isEmpty()) {
            return request.getCode() == RequestCode.POP_MESSAGE
                    ? processor.processRequest(ctx, request)
                    : WriteAnswers.refused(request);
        }
        Runnable reject = () -> SendRelay.answer(ctx, request, WriteAnswers.refused(request));
        new ForwardedRequest(ctx, request, master.get().address(), reject).send(forwarder, ConsumerRelay.TIMEOUT_MS);
        return null;
    }

    @Override
    public boolean rejectRequest() {
        return processor.rejectRequest();
    }
}
