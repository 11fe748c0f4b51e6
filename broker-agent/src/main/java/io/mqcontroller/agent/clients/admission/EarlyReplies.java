package io.mqcontroller.agent.clients.admission;

import io.mqcontroller.agent.clients.decide.AdmissionQueue;
import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.jobs.JobKind;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds a reply at a new master until its requester has registered there. The two clients arrive on separate connections, in any order.
 * RocketMQ rejects a reply to an unknown client, and the replier uses up its retries within milliseconds.
 *
 * @param isRegistered takes a client's id
 * @param expectsClients whether this broker has become master so recently that clients are still arriving
 * @param nowMs a monotonic clock
 */
@NullMarked
public record EarlyReplies(Predicate<String> isRegistered, BooleanSupplier expectsClients, LongSupplier nowMs) {
    private static final Executor NEXT_POLL = JobKind.CLIENT_TIMER.after(10);

    /**
     * Returns whether the reply has to wait.
     *
     * @param resume then runs when the wait is over, unless the replier has gone; it must not block
     */
    public boolean maybeHold(Call reply, Runnable resume) {
        String requester = expectsClients.getAsBoolean() ? requesterOf(reply.request()) : null;
        if (requester == null || isRegistered.test(requester)) {
            return false;
        }
        await(requester, reply, resume);
        return true;
    }

    private void await(String requester, Call reply, Runnable resume) {
        if (reply.isAbandoned()) {
            return;
        }
        if (isRegistered.test(requester) || nowMs.getAsLong() >= reply.deadlineMs() - AdmissionQueue.MIN_REMAINING_MS) {
            resume.run();
        } else {
            NEXT_POLL.execute(() -> await(requester, reply, resume));
        }
    }

    private static @Nullable String requesterOf(RemotingCommand reply) {
        String properties =
                RequestFields.get(reply, reply.getCode() == RequestCode.SEND_REPLY_MESSAGE ? "properties" : "i");
        return MessageDecoder.string2messageProperties(properties).get(MessageConst.PROPERTY_MESSAGE_REPLY_TO_CLIENT);
    }
}
