package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.rocketmq.compat.ServiceInternals;
import io.mqcontroller.agent.rocketmq.compat.TransactionThreads;
import io.mqcontroller.agent.rocketmq.positions.ServicePositions;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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
    private static final long FLUSH_WITHIN_NANOS = 250_000_000;

    private static final long POLL_NANOS = 1_000_000;

    private final BrokerController broker;
    private final Consumer<Boolean> toggle;
    private final WritesInProgress writes;
    private final ServicePositions positions;
    private volatile boolean running;
    private volatile boolean closed;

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
        running = true;
        positions.startTimer();
    }

    public void start() {
        toggle.accept(true);
        // On a slave this thread sleeps for 5 s and then forgets what was popped, even if it is master by then.
        broker.getPopMessageProcessor().getPopBufferMergeService().wakeup();
    }

    /** Stores what the services have buffered or begun, and records their progress. The writes of clients must have ended. */
    public void flush() {
        long beganNanos = System.nanoTime();
        writes.letOwnWritesPass(() -> {
            while (!flushSome() && System.nanoTime() - beganNanos < FLUSH_WITHIN_NANOS) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        });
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
        abandonWrites();
        toggle.accept(false);
    }

    /**
     * Before the broker ends, which waits for their threads.
     *
     * @param thread runs until the broker has ended
     */
    public void close(ScheduledExecutorService thread) {
        abandonWrites();
        closed = true;
        // RocketMQ stops it only seconds later. Until then it would log each rejected delivery, ten times a second.
        // changeScheduleServiceStatus would wait for the broker's monitor, which a registration can hold.
        broker.getScheduleMessageService().stop();
        thread.scheduleWithFixedDelay(this::forgetPopsIfFenced, 1, 1, TimeUnit.SECONDS);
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
