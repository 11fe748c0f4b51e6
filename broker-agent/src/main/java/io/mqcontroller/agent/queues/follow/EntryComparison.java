package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.queues.QueueEntry;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.StoreQueues;
import io.mqcontroller.agent.queues.recover.QueueMaintenance;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.jspecify.annotations.NullMarked;

/**
 * Compares every entry of a slave's queues with the master's in all fields, in repeated passes. Where two entries differ, each replica
 * checks its own against its commit log. A pass continues with the next master, and after a restart.
 */
@NullMarked
final class EntryComparison {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    /** Also keeps the comparison, which reads quiet queues, away from a failover. */
    private static final long IDLE_MS = JobKind.COMPARE_ENTRIES.periodMs();

    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The pause between two passes is ten times a pass, within these bounds. */
    private static final long MIN_PAUSE_MS = 30_000;

    private static final long MAX_PAUSE_MS = TimeUnit.HOURS.toMillis(1);
    private static final int PAUSE_PER_PASS = 10;
    private static final long SAVE_PERIOD_MS = 30_000;

    /** Each pass would repeat them. */
    private static final int MAX_WARNINGS = 100;

    private final StoreQueues queues;
    private final QueueMaintenance maintenance;
    private final Supplier<Optional<MasterQueues>> followed;
    private final Path file;
    private final Job job = new Job(JobKind.COMPARE_ENTRIES);
    private final Deque<Range> left = new ArrayDeque<>();
    private Optional<MasterQueues> lastMaster = Optional.empty();

    /** Where the first pass begins; the entries before it follow without a pause. */
    private Optional<EntryCursor> resumedAt = Optional.empty();

    private boolean hasComparedAll;
    private long passBeganMs;
    private long savedMs;
    private int warnings;
    private volatile long uncompared;

    private record Range(QueueId queue, long from, long end) {
        long entries() {
            return end - from;
        }
    }

    /** @param followed the master, while this replica is a slave whose queues have the same ends */
    EntryComparison(StoreQueues queues, QueueMaintenance maintenance, Supplier<Optional<MasterQueues>> followed) {
        this.queues = queues;
        this.maintenance = maintenance;
        this.followed = followed;
        file = maintenance.checkpoints().file().resolveSibling(EntryCursor.FILE);
    }

    void start() {
        try {
            resumedAt = EntryCursor.read(file);
        } catch (IOException e) {
            LOG.warn("agent: the comparison of queue entries starts from the beginning: {}", e.toString());
        }
        job.start(this::round);
    }

    /** Ends a pause. */
    void wake() {
        job.wake();
    }

    /** What is left of the pass, while it can run. For any thread. */
    long uncomparedEntries() {
        return followed.get().isPresent() ? uncompared : 0;
    }

    /** Nothing is written after the return. */
    synchronized void close() {
        job.end();
    }

    private long round() throws Exception {
        Optional<MasterQueues> master = followed.get();
        if (master.isEmpty() || !master.equals(lastMaster)) {
            lastMaster = master;
            return IDLE_MS;
        }
        if (left.isEmpty()) {
            beginPass();
        }
        long beganNanos = System.nanoTime();
        while (!left.isEmpty() && !job.isEnded() && System.nanoTime() - beganNanos < WORK_NANOS) {
            Range range = left.getFirst();
            long next = comparePage(master.get(), range);
            if (!followed.get().equals(master)) {
                // A correction may have been cancelled.
                return IDLE_MS;
            }
            continueAt(next);
        }
        if (left.isEmpty() || Clock.monotonicMs() - savedMs >= SAVE_PERIOD_MS) {
            save();
        }
        return left.isEmpty() ? endPass() : 0;
    }

    private void beginPass() {
        queues.all().stream()
                .sorted(EntryCursor.ORDER)
                .map(this::rangeOf)
                .filter(range -> range.entries() > 0)
                .forEach(left::add);
        uncompared = left.stream().mapToLong(Range::entries).sum();
        passBeganMs = Clock.monotonicMs();
        savedMs = passBeganMs;
    }

    private Range rangeOf(QueueId id) {
        ConsumeQueueInterface queue = queues.listed(id);
        long end = StoreQueues.end(queue);
        long from = end == 0 ? 0 : queue.getMinOffsetInQueue();
        if (resumedAt.isPresent()) {
            int order = EntryCursor.ORDER.compare(id, resumedAt.get().queue());
            from = order < 0 ? end : order == 0 ? Math.max(from, resumedAt.get().offset()) : from;
        }
        return new Range(id, from, end);
    }

    private void continueAt(long next) {
        Range range = left.removeFirst();
        long remaining = uncompared - range.entries();
        if (next > range.from() && next < range.end()) {
            left.addFirst(new Range(range.queue(), next, range.end()));
            remaining += range.end() - next;
        }
        uncompared = remaining;
    }

    /** Returns the pause before the next pass. */
    private long endPass() {
        if (resumedAt.isPresent()) {
            resumedAt = Optional.empty();
            return 0;
        }
        if (!hasComparedAll) {
            hasComparedAll = true;
            LOG.info("agent: all queue entries have been compared with the master's");
        }
        return Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, PAUSE_PER_PASS * (Clock.monotonicMs() - passBeganMs)));
    }

    /** A position that is lost only repeats work. */
    private synchronized void save() {
        savedMs = Clock.monotonicMs();
        if (job.isEnded()) {
            return;
        }
        try {
            if (left.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                new EntryCursor(left.getFirst().queue(), left.getFirst().from()).write(file);
            }
        } catch (IOException e) {
            warn(file + " cannot be written; check the disk: " + e);
        }
    }

    private void warn(String text) {
        if (warnings++ < MAX_WARNINGS) {
            LOG.warn("agent: {}", text);
        }
    }

    /** Returns the offset at which to continue. */
    private long comparePage(MasterQueues master, Range range) throws Exception {
        QueueId id = range.queue();
        BooleanSupplier cancelled = () -> !followed.get().equals(Optional.of(master));
        long next = range.end();
        for (QueueEntry theirs : master.entries(id, range.from())) {
            if (theirs.offset() < range.end() && maintenance.differsAfterCorrection(id, theirs, cancelled)) {
                if (theirs.offset() > range.from()) {
                    // A master checks the first entry of each response.
                    return theirs.offset();
                }
                warn("the entry at offset " + theirs.offset() + " of " + id + " differs on the master "
                        + master.address() + "; switch over, so that it checks its entries as a slave");
            }
            next = theirs.nextOffset();
        }
        return next;
    }
}
