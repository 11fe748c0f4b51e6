package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.core.admission.AdmissionQueue;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds a reply at a new master until its requester has registered there. The two clients arrive on separate connections, in any order.
 * RocketMQ rejects a reply to an unknown client, and the replier uses up its retries within milliseconds.
 *
 * @param threads RocketMQ's threads for the processor
 * @param isRegistered takes a client's id
 * @param expectsClients whether this broker has become master so recently that clients are still arriving
 * @param nowMs a monotonic clock
 */
@NullMarked
public record EarlyReplies(
        NettyRequestProcessor processor,
        Executor threads,
        Predicate<String> isRegistered,
        BooleanSupplier expectsClients,
        ToLongFunction<RemotingCommand> deadlineMs,
        LongSupplier nowMs)
        implements NettyRequestProcessor {
    public static final List<Integer> CODES =
            List.of(RequestCode.SEND_REPLY_MESSAGE, RequestCode.SEND_REPLY_MESSAGE_V2);

    private static final Executor NEXT_POLL = JobKind.CLIENT_TIMER.after(10);

    @Override
    public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
            throws Exception {
        String requester = expectsClients.getAsBoolean() ? requesterOf(request) : null;
        if (requester == null || isRegistered.test(requester)) {
            return processor.processRequest(ctx, request);
        }
        await(requester, deadlineMs.applyAsLong(request) - AdmissionQueue.MIN_REMAINING_MS, ctx, request);
        return null;
    }

    private void await(String requester, long untilMs, ChannelHandlerContext ctx, RemotingCommand request) {
        if (!ctx.channel().isActive() && !request.isOnewayRPC()) {
            return;
        }
        if (!isRegistered.test(requester) && nowMs.getAsLong() < untilMs) {
            NEXT_POLL.execute(() -> await(requester, untilMs, ctx, request));
            return;
        }
        try {
            threads.execute(
                    () -> WriteAnswers.sendResultOf(ctx, request, () -> processor.processRequest(ctx, request)));
        } catch (RejectedExecutionException full) {
            WriteAnswers.send(ctx, request, WriteAnswers.refused(request));
        }
    }

    private static @Nullable String requesterOf(RemotingCommand reply) {
        String properties =
                RequestKind.field(reply, reply.getCode() == RequestCode.SEND_REPLY_MESSAGE ? "properties" : "i");
        return MessageDecoder.string2messageProperties(properties).get(MessageConst.PROPERTY_MESSAGE_REPLY_TO_CLIENT);
    }

    @Override
    public boolean rejectRequest() {
        return processor.rejectRequest();
    }
}
