package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.runtime.WakeUpBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.CommitLog.GroupCommitRequest;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.ha.GroupTransferService;

/**
 * Holds the writes that wait for slaves, or for the disk, and completes them on the thread that learns of the progress. RocketMQ wakes another
 * thread twice for each write, and notices a second slave's confirmation only by polling.
 *
 * <p>This service's own thread handles timeouts and changes of the SyncStateSet. The timeout bounds the queue.
 */
final class PendingWrites extends GroupTransferService {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long LONGEST_PAUSE_MS = 1_000;

    private final String name;
    private final Supplier<Predicate<GroupCommitRequest>> progress;
    private final PutMessageStatus overdue;
    private final LongSupplier timeoutMs;
    private final Queue<GroupCommitRequest> waiting = new ArrayDeque<>();
    private final Semaphore wakeUps = new Semaphore(0);
    private final WakeUpBatch responses = new WakeUpBatch();

    /**
     * For the writes that wait for slaves.
     *
     * @param offsets what each connected slave has confirmed; must not block
     */
    PendingWrites(Supplier<CommitRule> rule, Supplier<Map<Long, Long>> offsets, LongSupplier timeoutMs) {
        this(
                "mqagent-pending-writes",
                () -> committed(rule.get(), offsets.get()),
                PutMessageStatus.FLUSH_SLAVE_TIMEOUT,
                timeoutMs);
    }

    /** @param progress tells which writes are done now; must not block */
    PendingWrites(
            String name,
            Supplier<Predicate<GroupCommitRequest>> progress,
            PutMessageStatus overdue,
            LongSupplier timeoutMs) {
        super(null, null);
        this.name = name;
        this.progress = progress;
        this.overdue = overdue;
        this.timeoutMs = timeoutMs;
    }

    private static Predicate<GroupCommitRequest> committed(CommitRule rule, Map<Long, Long> confirmed) {
        return write -> {
            long end = write.getNextOffset();
            long committed = write.getAckNums() == MixAll.ALL_ACK_IN_SYNC_STATE_SET
                    ? rule.committedOffset(end, confirmed)
                    : rule.committedOffset(end, confirmed, write.getAckNums());
            return committed >= end;
        };
    }

    @Override
    public void putRequest(GroupCommitRequest write) {
        PutMessageStatus outcome;
        synchronized (waiting) {
            // The confirmation may have come already. Behind another write, it is found when that write leaves.
            outcome = waiting.isEmpty() ? outcomeOf(write, progress.get()) : null;
            if (outcome == null) {
                waiting.add(write);
                return;
            }
        }
        write.wakeupCustomer(outcome);
    }

    boolean isEmpty() {
        synchronized (waiting) {
            return waiting.isEmpty();
        }
    }

    /** Completes the writes that are confirmed or overdue. Their responses are built on the calling thread. */
    void complete() {
        List<Runnable> completions = new ArrayList<>();
        synchronized (waiting) {
            if (waiting.isEmpty()) {
                return;
            }
            // Read under the lock, so that no write is judged by a SyncStateSet from before its append.
            Predicate<GroupCommitRequest> done = progress.get();
            while (!waiting.isEmpty()) {
                PutMessageStatus outcome = outcomeOf(waiting.peek(), done);
                if (outcome == null) {
                    break;
                }
                GroupCommitRequest write = waiting.remove();
                completions.add(() -> finish(write, outcome));
            }
        }
        responses.collect(() -> completions.forEach(Runnable::run));
        responses.release();
    }

    /** Null: the write must wait. */
    private PutMessageStatus outcomeOf(GroupCommitRequest write, Predicate<GroupCommitRequest> done) {
        if (done.test(write)) {
            return PutMessageStatus.PUT_OK;
        }
        return isStopped() || write.getDeadLine() - System.nanoTime() <= 0 ? overdue : null;
    }

    private static void finish(GroupCommitRequest write, PutMessageStatus outcome) {
        if (outcome == PutMessageStatus.FLUSH_SLAVE_TIMEOUT) {
            LOG.warn("agent: too few slaves confirmed offset {} in time", write.getNextOffset());
        }
        write.wakeupCustomer(outcome);
    }

    /** Has this service's thread check the writes. RocketMQ also calls it when it has marked the thread as stopped. */
    @Override
    public void wakeup() {
        wakeUps.release();
    }

    @Override
    public void run() {
        while (!isStopped()) {
            complete();
            try {
                if (wakeUps.tryAcquire(nanosToNextTimeout(), TimeUnit.NANOSECONDS)) {
                    wakeUps.drainPermits();
                }
            } catch (InterruptedException e) {
                // As in RocketMQ, an interrupt only ends the pause.
            }
        }
        complete();
    }

    /** A write that comes during the pause is not overdue before its end, so it need not wake the thread. */
    private long nanosToNextTimeout() {
        long longest = TimeUnit.MILLISECONDS.toNanos(Math.max(1, Math.min(LONGEST_PAUSE_MS, timeoutMs.getAsLong())));
        synchronized (waiting) {
            return waiting.isEmpty()
                    ? longest
                    : Math.min(longest, waiting.peek().getDeadLine() - System.nanoTime());
        }
    }

    @Override
    public String getServiceName() {
        return name;
    }
}
