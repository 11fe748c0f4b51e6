package io.mqcontroller.agent.rocketmq.positions;

import io.mqcontroller.agent.rocketmq.config.AgentStoreConfig;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the commit log from its oldest pending timed or delayed message on, whatever {@code fileReservedTime} says. RocketMQ reads such a
 * message from its original file, and drops it if that has expired. Rejecting long delays would not protect the messages that were
 * acknowledged before the retention was lowered.
 *
 * <p>The hold is an offset, not an age, so it stays right if a file's time changes. Until the first update it covers the whole log.
 */
@NullMarked
final class RetentionHold {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** A message that cannot be delivered must not keep the log permanently. */
    static final long MAX_OVERDUE_MS = TimeUnit.DAYS.toMillis(3);

    static final long UPDATE_PERIOD_MS = 1_000;

    private final DefaultMessageStore store;
    private final ScheduleMessageService delays;
    private final LongSupplier timerNeedsFrom;
    private volatile long heldFrom;
    private long reportedHours;

    RetentionHold(DefaultMessageStore store, ScheduleMessageService delays, LongSupplier timerNeedsFrom) {
        this.store = store;
        this.delays = delays;
        this.timerNeedsFrom = timerNeedsFrom;
    }

    /** No pending message lies before this offset. For any thread. */
    long heldFrom() {
        return heldFrom;
    }

    /** Counts the files before the hold, up to this number. For any thread, and without I/O. */
    int expirableFiles(int atMost) {
        return (int) files().limit(Math.max(0, atMost))
                .takeWhile(file -> !isHeld(file))
                .count();
    }

    /** Reads the queues and the commit log. For one thread at a time. */
    void update() {
        if (store.isShutdown()) {
            return;
        }
        // Read first: a message that is not in its queue yet lies behind it.
        long dispatched = store.getReputFromOffset();
        heldFrom = Math.min(dispatched, Math.min(timerNeedsFrom.getAsLong(), delayLevelsNeedFrom()));
        // The file that is being written never expires.
        files().filter(this::isHeld).findFirst().filter(MappedFile::isFull).ifPresent(this::warnIfExpired);
    }

    private Stream<MappedFile> files() {
        return store.getCommitLog().getMappedFileQueue().getMappedFiles().stream();
    }

    private boolean isHeld(MappedFile file) {
        return file.getFileFromOffset() + file.getFileSize() > heldFrom;
    }

    private void warnIfExpired(MappedFile file) {
        long hours = TimeUnit.MILLISECONDS.toHours(System.currentTimeMillis() - file.getLastModifiedTimestamp()) + 1;
        long configured = AgentStoreConfig.retentionOf(store).toHours();
        if (file.isAvailable() && hours > configured && hours != reportedHours) {
            reportedHours = hours;
            LOG.warn(
                    "agent: the commit log is kept for {} h instead of fileReservedTime={}, because timed or delayed"
                            + " messages may be pending from offset {} on; check that the disk has space for that",
                    hours,
                    configured,
                    heldFrom);
        }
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
