package io.mqcontroller.agent.health;

import io.mqcontroller.agent.compat.ServiceInternals;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;

/** Finds the oldest due timed message: in a slot of the wheel that has not been read, or in the queue that has not been scheduled. */
@NullMarked
final class TimerWatch implements ServiceWatch {
    private static final int MAX_SLOTS = 100_000;
    private static final int MAX_MESSAGES = 64;

    private final BrokerController broker;
    private final ServiceQueue queue;
    private final boolean inRocksDb;
    private final Head unscheduled = new Head();

    /** The slots from the read time up to {@link #emptyUntilMs} are empty. */
    private long readMs;

    private long emptyUntilMs;
    private long promotedMs = Long.MAX_VALUE;

    TimerWatch(BrokerController broker, MessageStore store) {
        this.broker = broker;
        queue = new ServiceQueue(store, TimerMessageStore.TIMER_TOPIC, 0);
        // Older releases have no getter for this key.
        inRocksDb = Boolean.parseBoolean(
                MixAll.object2Properties(store.getMessageStoreConfig()).getProperty("timerRocksDBEnable"));
    }

    @Override
    public void follow(long nowWallMs) {
        unscheduled.forget();
        readMs = 0;
        promotedMs = nowWallMs;
    }

    @Override
    public long overdueMs(long nowWallMs) {
        promotedMs = Math.min(promotedMs, nowWallMs);
        TimerMessageStore timer = broker.getTimerMessageStore();
        if (inRocksDb) {
            return 0;
        } else if (timer == null) {
            // There is no position, but no master can have delivered what fell due after the promotion.
            return nowWallMs
                    - dueTimes(queue.end() - MAX_MESSAGES)
                            .filter(dueMs -> dueMs >= promotedMs)
                            .min()
                            .orElse(nowWallMs);
        }
        return nowWallMs - Math.min(firstUnreadSlot(timer, nowWallMs), firstUnscheduled(timer, nowWallMs));
    }

    /** Returns the end of that slot, when the timer reads it. */
    private long firstUnreadSlot(TimerMessageStore timer, long nowMs) {
        long nextMs = timer.getCommitReadTimeMs();
        if (nextMs != readMs) {
            readMs = nextMs;
            emptyUntilMs = nextMs;
        }
        // Later slots may still get entries.
        long closedUntilMs = ServiceInternals.writeTimeMs(timer);
        long slotMs = emptyUntilMs;
        for (int slots = 0; slots < MAX_SLOTS && slotMs < nowMs; slots++, slotMs += timer.getPrecisionMs()) {
            if (timer.getTimerWheel().getNum(slotMs) > 0) {
                return slotMs + timer.getPrecisionMs();
            } else if (slotMs < closedUntilMs) {
                emptyUntilMs = slotMs;
            }
        }
        return nowMs;
    }

    private long firstUnscheduled(TimerMessageStore timer, long nowMs) {
        long next = Math.max(queue.begin(), timer.getCommitQueueOffset());
        if (queue.end() - next <= MAX_MESSAGES) {
            unscheduled.forget();
            return dueTimes(next).min().orElse(nowMs);
        }
        // Any of the messages that are not read here may be due, so a position that stands still counts too.
        return Math.min(dueTimes(next).min().orElse(nowMs), unscheduled.sinceMs(next, -1, nowMs));
    }

    private LongStream dueTimes(long from) {
        return LongStream.range(from, Math.min(queue.end(), from + MAX_MESSAGES))
                .flatMap(position -> queue.entry(position).flatMap(queue::header).stream()
                        .flatMapToLong(message -> dueMs(message).stream()));
    }

    private static OptionalLong dueMs(MessageExt message) {
        try {
            return OptionalLong.of(Math.max(
                    message.getStoreTimestamp(), Long.parseLong(message.getProperty(TimerMessageStore.TIMER_OUT_MS))));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
