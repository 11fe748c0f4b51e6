package io.mqcontroller.agent.rocketmq.positions;

import io.mqcontroller.agent.rocketmq.config.AgentStoreConfig;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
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
 * <p>The hold is a log position, not an age, so it stays right if a file's time changes. Until the first update it covers the whole log.
 */
@NullMarked
final class RetentionHold {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** A message that cannot be delivered must not keep the log permanently. */
    static final long MAX_OVERDUE_MS = TimeUnit.DAYS.toMillis(3);

    private final DefaultMessageStore store;
    private final ScheduleMessageService delays;
    private final Supplier<Pending> timerNeeds;
    private volatile long heldFrom;
    private volatile Optional<HeldFiles> heldFiles = Optional.empty();
    private long reportedHour;

    RetentionHold(DefaultMessageStore store, ScheduleMessageService delays, Supplier<Pending> timerNeeds) {
        this.store = store;
        this.delays = delays;
        this.timerNeeds = timerNeeds;
    }

    /** No pending message lies before this log position. For any thread. */
    long heldFrom() {
        return heldFrom;
    }

    /** Empty while no expired file is kept. For any thread. */
    Optional<HeldFiles> heldFiles() {
        return heldFiles;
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
        Pending first = new Pending(store.getReputFromOffset(), "a message that is not in its queue yet", 0)
                .orEarlier(timerNeeds.get())
                .orEarlier(delayLevelsNeed());
        heldFrom = first.logPosition();
        long nowMs = System.currentTimeMillis();
        long expiredMs = nowMs - AgentStoreConfig.retentionOf(store).toMillis();
        // The file that is being written never expires.
        long bytes = files().filter(this::isHeld)
                .takeWhile(file -> file.isFull() && file.isAvailable() && file.getLastModifiedTimestamp() < expiredMs)
                .mapToLong(MappedFile::getFileSize)
                .sum();
        heldFiles = Optional.of(new HeldFiles(first.cause(), bytes, Math.max(nowMs, first.untilWallMs())))
                .filter(held -> held.bytes() > 0);
        heldFiles.ifPresent(held -> warnHourly(held, TimeUnit.MILLISECONDS.toHours(nowMs)));
    }

    private Stream<MappedFile> files() {
        return store.getCommitLog().getMappedFileQueue().getMappedFiles().stream();
    }

    private boolean isHeld(MappedFile file) {
        return file.getFileFromOffset() + file.getFileSize() > heldFrom;
    }

    private void warnHourly(HeldFiles held, long hour) {
        if (hour != reportedHour) {
            reportedHour = hour;
            LOG.warn(
                    "agent: the commit log is kept beyond fileReservedTime from offset {} on, for {} until {}; check that the disk has space for that",
                    heldFrom,
                    held.cause(),
                    Instant.ofEpochMilli(held.untilWallMs()));
        }
    }

    private Pending delayLevelsNeed() {
        Pending first = Pending.NONE;
        for (int level = 1; level <= delays.getMaxDelayLevel(); level++) {
            ConsumeQueueInterface queue = store.getConsumeQueue(
                    TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, ScheduleMessageService.delayLevel2QueueId(level));
            if (queue == null) {
                continue;
            }
            long next = Math.max(
                    queue.getMinOffsetInQueue(), delays.getOffsetTable().getOrDefault(level, 0L));
            CqUnit entry = next < queue.getMaxOffsetInQueue() ? queue.get(next) : null;
            if (entry != null) {
                first = first.orEarlier(pendingAt(level, entry));
            }
        }
        return first;
    }

    private Pending pendingAt(int level, CqUnit entry) {
        long storedMs = store.getCommitLog().pickupStoreTimestamp(entry.getPos(), entry.getSize());
        long dueMs = delays.computeDeliverTimestamp(level, storedMs);
        return storedMs > 0 && dueMs < System.currentTimeMillis() - MAX_OVERDUE_MS
                ? Pending.NONE
                : new Pending(entry.getPos(), "a message of delay level " + level, dueMs);
    }
}
