package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.compat.ServiceInternals;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the slot of a timed message from the message alone, so that all replicas choose the same. A message that is due beyond the
 * wheel's window gets an earlier slot, at which the master <i>rolls</i> it: it stores the message again. RocketMQ counts the window from
 * the moment of scheduling, so a slave could get an earlier slot than its master, and pass it before the master has rolled.
 */
@NullMarked
record TimerSlots(long windowMs, long precisionMs) {
    private static final long MAX_SLACK_MS = 10_000;
    private static final long MAX_AHEAD_MS = TimeUnit.DAYS.toMillis(1);

    static TimerSlots of(TimerMessageStore timer) {
        return new TimerSlots(ServiceInternals.windowMs(timer), timer.getPrecisionMs());
    }

    /** How much later than this slot RocketMQ's own may be, if an unmodified master or an agent before 0.7.0 has scheduled the message. */
    long slackMs() {
        return floor(Math.min(MAX_SLACK_MS, windowMs / 6));
    }

    /**
     * The time from which the window counts. A master whose wheel is ahead of its clock, after a predecessor with a faster one, notes the
     * wheel's time in the copy. Otherwise the copy's slot would have passed too.
     */
    long baseOf(TimerRequest message) {
        long storedMs = message.getMsg().getStoreTimestamp();
        String noted = message.getMsg().getProperties().getOrDefault(TimerMessageStore.TIMER_ENQUEUE_MS, "");
        long aheadMs = noted.matches("\\d{1,15}") ? Long.parseLong(noted) - storedMs : 0;
        return floor(storedMs + Math.max(0, Math.min(MAX_AHEAD_MS, aheadMs)));
    }

    long slotOf(TimerRequest message) {
        return slotOf(baseOf(message), message.getDelayTime());
    }

    /** RocketMQ's steps. Near a boundary, where its choice depends on timing, this is the later of its two slots. */
    long slotOf(long baseMs, long dueMs) {
        long delayMs = dueMs - baseMs;
        if (delayMs < windowMs + slackMs()) {
            return dueMs;
        }
        return baseMs + (delayMs < windowMs + floor(windowMs / 3) - slackMs() ? floor(windowMs / 2) : windowMs);
    }

    long floor(long timeMs) {
        return timeMs - timeMs % precisionMs;
    }
}
