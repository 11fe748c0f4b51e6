package io.mqcontroller.agent.services.pops;

import java.util.function.LongSupplier;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the checkpoint or acknowledgement of a pop from now on, if the clock was set back since that pop. The timer recognises a
 * misdated message by its store time, which is correct for these. It must precede RocketMQ's hook for timed messages.
 */
@NullMarked
public record MisdatedPopHook(PopRecords pops, LongSupplier wallMs) implements PutMessageHook {
    /** In the id of each kind of record. */
    private static final int POP_TIME_FIELD = 4;

    @Override
    public String hookName() {
        return "misdated pops";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
        if (message.getTopic().equals(pops.revivalTopic()) && pops.isOriginal(message)) {
            long popMs = popTimeOf(message);
            if (popMs > wallMs.getAsLong() + PopRevival.TOLERANCE_MS
                    && message.getDeliverTimeMs() >= popMs - PopAckConstants.ackTimeInterval) {
                // RocketMQ prefers a delay to a time of delivery, which stays for PopRevival.
                message.setDelayTimeMs(Math.max(0, message.getDeliverTimeMs() - popMs));
            }
        }
        return null;
    }

    /** Cheaper than decoding the body of each record. */
    private static long popTimeOf(MessageExt record) {
        String id = record.getProperty(MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX);
        String[] fields = id == null ? new String[0] : id.split(PopAckConstants.SPLIT, -1);
        try {
            return fields.length > POP_TIME_FIELD ? Long.parseLong(fields[POP_TIME_FIELD]) : 0;
        } catch (NumberFormatException otherFormat) {
            return 0;
        }
    }
}
