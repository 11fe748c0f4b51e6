package io.mqcontroller.agent.rocketmq.positions;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Extends {@code fileReservedTime} to the age of the oldest commit log file with a pending timed or delayed message. RocketMQ reads such a
 * message from its original file, and drops it if that has expired. Rejecting long delays would not protect the messages that were
 * acknowledged before the retention was lowered. For any thread.
 */
@NullMarked
final class RetentionHold {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** A message that cannot be delivered must not keep the log permanently. */
    static final long MAX_OVERDUE_MS = TimeUnit.DAYS.toMillis(3);

    /** RocketMQ reads the retention once for a round of deletions. */
    private static final long ROUND_MS = 60_000;

    private final DefaultMessageStore store;
    private final ScheduleMessageService delays;
    private final LongSupplier timerNeedsFrom;
    private final AtomicInteger reportedHours = new AtomicInteger();

    RetentionHold(DefaultMessageStore store, ScheduleMessageService delays, LongSupplier timerNeedsFrom) {
        this.store = store;
        this.delays = delays;
        this.timerNeedsFrom = timerNeedsFrom;
    }

    int effectiveHours(int configured) {
        MappedFileQueue log = store.getCommitLog().getMappedFileQueue();
        MappedFile first = log.getFirstMappedFile();
        if (first == null || hoursToKeep(first) <= configured) {
            return configured;
        }
        long needed = Math.min(timerNeedsFrom.getAsLong(), delayLevelsNeedFrom());
        // The file that is being written never expires.
        int hours = log.getMappedFiles().stream()
                .filter(file ->
                        file.getFileFromOffset() + file.getFileSize() > needed && file.isFull() && file.isAvailable())
                .findFirst()
                .map(RetentionHold::hoursToKeep)
                .orElse(configured);
        if (hours > configured && reportedHours.getAndSet(hours) != hours) {
            LOG.warn(
                    "agent: the commit log is kept for {} h instead of fileReservedTime={}, because timed or delayed"
                            + " messages may be pending from offset {} on; check that the disk has space for that",
                    hours,
                    configured,
                    needed);
        }
        return Math.max(configured, hours);
    }

    private static int hoursToKeep(MappedFile file) {
        return (int) TimeUnit.MILLISECONDS.toHours(
                        System.currentTimeMillis() - file.getLastModifiedTimestamp() + ROUND_MS)
                + 1;
    }

    private long delayLevelsNeedFrom() {
        long needed = Long.MAX_VALUE;
        for (int level = 1; level <= delays.getMaxDelayLevel(); level++) {
            ConsumeQueueInterface queue = store.getConsumeQueue(
                    TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, ScheduleMessageService.delayLevel2QueueId(level));
            if (queue == null) {
                continue;
            }
            long next = Math.max(
                    queue.getMinOffsetInQueue(), delays.getOffsetTable().getOrDefault(level, 0L));
            CqUnit entry = next < queue.getMaxOffsetInQueue() ? queue.get(next) : null;
            if (entry != null && !isAbandoned(level, entry)) {
                needed = Math.min(needed, entry.getPos());
            }
        }
        return needed;
    }

    private boolean isAbandoned(int level, CqUnit entry) {
        long storedMs = store.getCommitLog().pickupStoreTimestamp(entry.getPos(), entry.getSize());
        return storedMs > 0
                && delays.computeDeliverTimestamp(level, storedMs) < System.currentTimeMillis() - MAX_OVERDUE_MS;
    }
}
