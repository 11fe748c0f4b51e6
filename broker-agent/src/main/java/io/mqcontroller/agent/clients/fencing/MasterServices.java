package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.compat.TransactionThreads;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.services.ServicePositions;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * Starts and stops what writes on a master by itself, so that it skips nothing: the delivery of delayed, timed and popped messages that
 * are due, and the check of transactions.
 */
public final class MasterServices {
    /** Clients wait meanwhile. What is not stored by then is repeated by the next master. */
    private static final long FLUSH_WITHIN_MS = 250;

    /** For the second write of a request that continues on another thread. It is not counted, but no new one begins. */
    private static final long UNCOUNTED_WRITES_END_WITHIN_MS = 30;

    /** A master below the minimum starts its services too. */
    private static final long WRITABLE_WITHIN_MS = 1_000;

    /** The sends that have waited for the promotion get the CPU first. */
    private static final long FIRST_WRITES_MS = 300;

    private static final long WRITABLE_POLL_MS = 100;

    private final BrokerController broker;
    private final Consumer<Boolean> toggle;
    private final WritesInProgress writes;
    private final ServicePositions positions;
    private volatile boolean running;
    private volatile boolean closed;

    /** Orders a deferred start and a stop. */
    private final Object toggling = new Object();

    private volatile Optional<Job> starter = Optional.empty();

    /** True at first, because RocketMQ enables pop revival by the configured broker id. */
    private volatile boolean needsStop = true;

    /** @param toggle starts or stops RocketMQ's services */
    public MasterServices(
            BrokerController broker, Consumer<Boolean> toggle, WritesInProgress writes, ServicePositions positions) {
        this.toggle = toggle;
        this.broker = broker;
        this.writes = writes;
        this.positions = positions;
    }

    public boolean areRunning() {
        return running && !closed;
    }

    /** To be called before the store gets the master's role, which the timer watches. */
    public void prepare() {
        // Outcomes from an earlier time as master may name queue offsets that other transactions have now.
        TransactionThreads.discardOutcomes(broker);
        needsStop = true;
        running = true;
        positions.startTimer();
    }

    /** Starts the services shortly after the group has become writable. Does not block. */
    public void start() {
        Job job = new Job(JobKind.START_SERVICES);
        cancelStart();
        starter = Optional.of(job);
        job.startAfter(WRITABLE_POLL_MS, new DeferredStart(job));
        // On a slave this thread sleeps for 5 s and then forgets what was popped, even if it is master by then.
        broker.getPopMessageProcessor().getPopBufferMergeService().wakeup();
    }

    private final class DeferredStart implements Job.Round {
        private final Job job;
        private final long sinceNanos = System.nanoTime();
        private boolean due;

        DeferredStart(Job job) {
            this.job = job;
        }

        @Override
        public long run() {
            if (!due) {
                due = isWritable() || Clock.msSince(sinceNanos) >= WRITABLE_WITHIN_MS;
                return due ? FIRST_WRITES_MS : WRITABLE_POLL_MS;
            }
            synchronized (toggling) {
                if (!job.isEnded()) {
                    toggle.accept(true);
                    // A close does not wait for this lock.
                    if (closed) {
                        toggle.accept(false);
                    }
                }
            }
            job.end();
            return 0;
        }
    }

    private boolean isWritable() {
        return writes.mayBegin()
                && ((ConfirmedHaService) broker.getMessageStore().getHaService())
                        .commitRule()
                        .hasMinimum();
    }

    private void cancelStart() {
        starter.ifPresent(Job::end);
    }

    /** Stores what the services have buffered or begun, and records their progress. The writes of clients must have ended. */
    public void flush() {
        writes.letOwnWritesPass(() -> Wait.until(this::flushSome, FLUSH_WITHIN_MS));
        Optional.ofNullable(broker.getTimerMessageStore()).ifPresent(TimerMessageStore::prepareTimerCheckPoint);
    }

    /** Returns whether nothing is left. */
    private boolean flushSome() {
        PopBufferMergeService popped = broker.getPopMessageProcessor().getPopBufferMergeService();
        ServiceInternals.flush(popped);
        return TransactionThreads.flushOutcomes(broker) && popped.getOffsetTotalSize() == 0 && flushTimer();
    }

    /** The timer records its progress only after a whole slot. */
    private boolean flushTimer() {
        TimerMessageStore timer = broker.getTimerMessageStore();
        if (timer == null) {
            return true;
        }
        timer.getDequeueGetService().wakeup();
        return timer.getCommitReadTimeMs() >= ServiceInternals.writeTimeMs(timer)
                && timer.getCommitQueueOffset() >= timer.getQueueOffset();
    }

    /** Returns when their threads have ended. */
    public void stop() {
        cancelStart();
        synchronized (toggling) {
            abandonWrites();
            toggle.accept(false);
        }
    }

    /** Stops the services, and returns when nothing can be appended any more. A broker that was a slave has nothing to wait for. */
    public void stopAndAwaitWrites() throws InterruptedException {
        if (needsStop) {
            stop();
        }
        writes.awaitNoneOrThrow();
        if (needsStop) {
            Wait.pause(UNCOUNTED_WRITES_END_WITHIN_MS);
        }
        needsStop = false;
    }

    /**
     * Before the broker ends, which waits for their threads.
     *
     * @param jobs run until the broker has ended
     */
    public void close(JobScope jobs) {
        cancelStart();
        abandonWrites();
        closed = true;
        // RocketMQ stops it only seconds later. Until then it would log each rejected delivery, ten times a second.
        // changeScheduleServiceStatus would wait for the broker's monitor, which a registration can hold.
        broker.getScheduleMessageService().stop();
        jobs.add(JobKind.FORGET_POPS).repeat(this::forgetPopsIfFenced);
    }

    /** At its end RocketMQ tries for 90 s to write down what was popped. No offset is committed for that, so it is popped again. */
    private void forgetPopsIfFenced() {
        if (!writes.mayBegin()) {
            ServiceInternals.clear(broker.getPopMessageProcessor().getPopBufferMergeService());
        }
    }

    /** Fails the writes that wait in {@link OwnWrites}, once their services no longer note any progress. */
    private void abandonWrites() {
        if (!running) {
            return;
        }
        positions.stopTimer();
        broker.getAckMessageProcessor().setPopReviveServiceStatus(false);
        running = false;
    }
}
