package io.mqcontroller.agent.health;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the oldest due message of the delay levels, and the messages that they skip because they are deleted or unreadable. RocketMQ
 * moves a level's position past such a message only when another one follows.
 */
@NullMarked
final class DelayWatch implements ServiceWatch {
    private static final int MAX_MESSAGES = 256;
    private static final String DELETED = "was deleted with its commit log file";
    private static final String UNREADABLE = "is unreadable";

    private final BrokerController broker;
    private final MessageStore store;
    private final DropCounter drops;
    private final Map<Integer, Level> levels = new HashMap<>();

    DelayWatch(BrokerController broker, MessageStore store, DropCounter drops) {
        this.broker = broker;
        this.store = store;
        this.drops = drops;
    }

    @Override
    public void follow(long nowWallMs) {
        findLevels();
        levels.values().forEach(Level::follow);
    }

    @Override
    public long overdueMs(long nowWallMs) {
        findLevels();
        return levels.values().stream()
                .mapToLong(level -> level.overdueMs(nowWallMs))
                .max()
                .orElse(0);
    }

    /** Also the levels that only another master had: this one never delivers them. */
    private void findLevels() {
        IntStream.concat(
                        IntStream.rangeClosed(1, delays().getMaxDelayLevel()),
                        delays().getOffsetTable().keySet().stream().mapToInt(Integer::intValue))
                .forEach(level -> levels.computeIfAbsent(level, Level::new));
    }

    private ScheduleMessageService delays() {
        return broker.getScheduleMessageService();
    }

    private final class Level {
        private final int number;
        private final ServiceQueue queue;
        private final Head head = new Head();

        /** The entries before it are delivered or reported; negative at first. */
        private long next = -1;

        /** The entry at {@link #next} cannot have been delivered before this time. */
        private long notBeforeMs;

        Level(int number) {
            this.number = number;
            queue = new ServiceQueue(
                    store, TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, ScheduleMessageService.delayLevel2QueueId(number));
        }

        /** RocketMQ moves the position to the beginning of the queue at a promotion, so a gap must be noted before. */
        void follow() {
            long begin = queue.begin();
            head.forget();
            next = position(begin);
            notBeforeMs = next < begin ? Long.MAX_VALUE : 0;
        }

        long overdueMs(long nowMs) {
            // Before the position: a file may expire as soon as its last message is delivered.
            long logBegin = store.getMinPhyOffset();
            long begin = queue.begin();
            long position = position(begin);
            if (next >= 0 && next < position) {
                checkPassed(begin, position, logBegin, nowMs);
            }
            next = Math.min(Math.max(next, position), queue.end());
            drop(begin - next, DELETED);
            next = Math.max(next, begin);
            notBeforeMs = 0;
            for (long limit = next + MAX_MESSAGES; next < limit; next++) {
                Optional<CqUnit> entry = queue.entry(next);
                if (entry.isEmpty()) {
                    break;
                }
                long dueMs = dueMs(entry.get());
                if (entry.get().getPos() < logBegin) {
                    drop(1, DELETED);
                } else if (dueMs <= nowMs && queue.isCorrupt(entry.get())) {
                    drop(1, UNREADABLE);
                } else {
                    long seenMs = head.sinceMs(next, -1, nowMs);
                    // A clock that was ahead has dated it, so its delay counts from when it was first seen.
                    notBeforeMs = queue.storedMs(entry.get()) > nowMs
                            ? delays().computeDeliverTimestamp(number, seenMs)
                            : dueMs;
                    return nowMs - notBeforeMs;
                }
            }
            return 0;
        }

        /** A deleted message that was due may have been delivered first, so it is not reported. */
        private void checkPassed(long begin, long position, long logBegin, long nowMs) {
            if (nowMs < notBeforeMs) {
                drop(Math.min(begin, position) - next, DELETED);
            }
            long from = Math.max(next, begin);
            for (long passed = from; passed < Math.min(position, from + MAX_MESSAGES); passed++) {
                queue.entry(passed).ifPresent(entry -> {
                    if (entry.getPos() < logBegin && nowMs < dueMs(entry)) {
                        drop(1, DELETED);
                    } else if (queue.isCorrupt(entry)) {
                        drop(1, UNREADABLE);
                    }
                });
            }
        }

        private long position(long begin) {
            return delays().getOffsetTable().getOrDefault(number, begin);
        }

        private long dueMs(CqUnit entry) {
            long storedMs = queue.storedMs(entry);
            return entry.isTagsCodeValid()
                    ? Math.max(storedMs, entry.getTagsCode())
                    : delays().computeDeliverTimestamp(number, storedMs);
        }

        private void drop(long count, String why) {
            if (count > 0) {
                drops.add(count, "a pending message of delay level " + number + " " + why);
            }
        }
    }
}
