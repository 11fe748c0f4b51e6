package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * Starts and stops what writes on a master by itself, so that it skips nothing: the delivery of delayed, timed and popped messages that
 * are due, and the check of transactions.
 */
public final class MasterServices {
    private final BrokerController broker;
    private final WritesInProgress writes;
    private volatile boolean running;
    private volatile boolean closed;

    public MasterServices(BrokerController broker, WritesInProgress writes) {
        this.broker = broker;
        this.writes = writes;
    }

    public boolean areRunning() {
        return running && !closed;
    }

    /** To be called before the store gets the master's role, which the timer watches. */
    public void prepare() {
        running = true;
        TimerMessageStore timer = broker.getTimerMessageStore();
        if (timer != null) {
            // Nothing may get into a slot that the last master has read, whose clock may have been ahead: it is never
            // read again. A timer that is delivering writes such a message at once.
            timer.syncLastReadTimeMs();
            StoreInternals.advanceWriteTime(timer, timer.getCurrReadTimeMs());
            timer.setShouldRunningDequeue(true);
        }
    }

    public void start() {
        broker.changeSpecialServiceStatus(true);
        // On a slave this thread sleeps for 5 s and then forgets what was popped, even if it is master by then.
        broker.getPopMessageProcessor().getPopBufferMergeService().wakeup();
    }

    /** Returns when their threads have ended. */
    public void stop() {
        abandonWrites();
        broker.changeSpecialServiceStatus(false);
    }

    /**
     * Before the broker ends, which waits for their threads.
     *
     * @param thread runs until the broker has ended
     */
    public void close(ScheduledExecutorService thread) {
        abandonWrites();
        closed = true;
        thread.scheduleWithFixedDelay(this::forgetPopsIfFenced, 1, 1, TimeUnit.SECONDS);
    }

    /** At its end RocketMQ tries for 90 s to write down what was popped. No offset is committed for that, so it is popped again. */
    private void forgetPopsIfFenced() {
        if (!writes.mayBegin()) {
            StoreInternals.clear(broker.getPopMessageProcessor().getPopBufferMergeService());
        }
    }

    /** Fails the writes that wait in {@link PermitHook}, once their services no longer note any progress. */
    private void abandonWrites() {
        if (!running) {
            return;
        }
        TimerMessageStore timer = broker.getTimerMessageStore();
        if (timer != null) {
            timer.prepareTimerCheckPoint();
            timer.setShouldRunningDequeue(false);
        }
        broker.getAckMessageProcessor().setPopReviveServiceStatus(false);
        running = false;
    }
}
