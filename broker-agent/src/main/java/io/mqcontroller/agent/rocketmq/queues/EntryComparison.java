package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.peers.FollowerLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.jspecify.annotations.NullMarked;

/**
 * Compares every entry of a slave's queues with the master's in all fields, once after each start: a broker loses data only while it is
 * down. Where two entries differ, each replica checks its own against its commit log. The comparison continues with the next master.
 */
@NullMarked
final class EntryComparison {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    /** Also keeps the comparison, which reads quiet queues, away from a failover. */
    private static final long IDLE_MS = 5_000;

    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int REST_PER_WORK = 20;

    private final StoreQueues queues;
    private final QueueMaintenance maintenance;
    private final Supplier<Optional<MasterQueues>> followed;
    private final FollowerLoop loop =
            new FollowerLoop("mqagent-compare-entries", "the comparison of queue entries", IDLE_MS);
    private final Deque<Range> left = new ArrayDeque<>();
    private Optional<MasterQueues> lastMaster = Optional.empty();

    private record Range(QueueId queue, long from, long end) {}

    /** @param followed the master, while this replica is a slave whose queues have the same ends */
    EntryComparison(StoreQueues queues, QueueMaintenance maintenance, Supplier<Optional<MasterQueues>> followed) {
        this.queues = queues;
        this.maintenance = maintenance;
        this.followed = followed;
    }

    void start() {
        queues.all().forEach(id -> left.add(new Range(id, 0, StoreQueues.end(queues.listed(id)))));
        left.removeIf(range -> range.end() == 0);
        if (!left.isEmpty()) {
            loop.start(this::round, failure -> {});
        }
    }

    /** Ends a pause. */
    void wake() {
        loop.wake();
    }

    void close() {
        loop.end();
    }

    private long round() throws Exception {
        Optional<MasterQueues> master = followed.get();
        if (master.isEmpty() || !master.equals(lastMaster)) {
            lastMaster = master;
            return IDLE_MS;
        }
        long beganNanos = System.nanoTime();
        while (!left.isEmpty() && !loop.isEnded() && System.nanoTime() - beganNanos < WORK_NANOS) {
            Range range = left.getFirst();
            long next = comparePage(master.get(), range);
            if (!followed.get().equals(master)) {
                // A correction may have been cancelled.
                return IDLE_MS;
            }
            left.removeFirst();
            if (next > range.from() && next < range.end()) {
                left.addLast(new Range(range.queue(), next, range.end()));
            }
        }
        if (left.isEmpty()) {
            LOG.info("agent: all queue entries have been compared with the master's");
            loop.end();
        }
        return REST_PER_WORK * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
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
                LOG.warn(
                        "agent: the entry at offset {} of {} differs on the master {}; restart the master, so that it"
                                + " checks its entries as a slave",
                        theirs.offset(),
                        id,
                        master.address());
            }
            next = theirs.nextOffset();
        }
        return next;
    }
}
