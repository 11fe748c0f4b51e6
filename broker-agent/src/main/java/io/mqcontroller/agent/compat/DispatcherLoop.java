package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Runs RocketMQ's dispatcher, which builds the queues, and lets it rest while the commit log does not grow. All releases poll the log
 * every millisecond, which is most of an idle broker's work. This thread still polls, so a missed wake-up only delays it.
 */
public final class DispatcherLoop extends Thread {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long BUSY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A master announces an append before it happens. One that takes long is noticed within this fraction of its duration. */
    private static final int QUIET_TIME_PER_PAUSE = 8;

    private final DefaultMessageStore store;
    private final ServiceThread dispatcher;
    private volatile boolean announced;
    private volatile boolean resting;

    private DispatcherLoop(DefaultMessageStore store, ServiceThread dispatcher) {
        super(dispatcher.getServiceName());
        setDaemon(dispatcher.isDaemon());
        this.store = store;
        this.dispatcher = dispatcher;
    }

    /** Before the store is loaded. */
    public static void addTo(DefaultMessageStore store) {
        store.getPutMessageHookList().add(new AppendNotice(store));
    }

    /** Ends the dispatcher's thread if it runs, and continues from its position. */
    public static void takeOver(DefaultMessageStore store) {
        DispatcherStop.awaitEnd(store);
        ServiceThread dispatcher = StoreInternals.dispatcher(store);
        StoreInternals.runOn(dispatcher, new DispatcherLoop(store, dispatcher));
    }

    /** Tells the dispatcher that the log has grown, or is about to. Any thread. */
    public static void announceAppend(DefaultMessageStore store) {
        if (StoreInternals.threadOf(StoreInternals.dispatcher(store)) instanceof DispatcherLoop loop
                && !loop.announced) {
            loop.announced = true;
            if (loop.resting) {
                LockSupport.unpark(loop);
            }
        }
    }

    /** Waits until the confirmed part of the log is in the queues, but not for a long backlog. */
    public static void awaitConfirmed(DefaultMessageStore store) {
        long beganNanos = System.nanoTime();
        while (store.dispatchBehindBytes() > 0 && System.nanoTime() - beganNanos < TimeUnit.SECONDS.toNanos(1)) {
            LockSupport.unpark(StoreInternals.threadOf(StoreInternals.dispatcher(store)));
            LockSupport.parkNanos(BUSY_PAUSE_NANOS / 4);
        }
    }

    @Override
    public void run() {
        long busyAtNanos = System.nanoTime();
        while (!dispatcher.isStopped()) {
            try {
                pause(System.nanoTime() - busyAtNanos);
                // An unconfirmed end counts as work: nothing announces that the confirm offset has moved.
                if (announced || store.getReputFromOffset() < store.getMaxPhyOffset()) {
                    announced = false;
                    busyAtNanos = System.nanoTime();
                }
                HiddenAccess.call(Hidden.DISPATCH, dispatcher);
            } catch (RuntimeException | InternalError e) {
                LOG.warn("agent: the consume queues could not be built; trying again", e);
            }
        }
    }

    private void pause(long quietNanos) {
        long restNanos = Math.min(quietNanos / QUIET_TIME_PER_PAUSE, LONGEST_PAUSE_NANOS);
        // Written before the announcement is read, so that either this thread or the announcer sees the other.
        resting = restNanos > BUSY_PAUSE_NANOS;
        LockSupport.parkNanos(resting && !announced ? restNanos : BUSY_PAUSE_NANOS);
        resting = false;
        // As in RocketMQ, an interrupt only ends the pause: the flag would close the next file that is touched.
        Thread.interrupted();
    }

    private record AppendNotice(DefaultMessageStore store) implements PutMessageHook {
        @Override
        public String hookName() {
            return "wake dispatcher";
        }

        @Override
        public PutMessageResult executeBeforePutMessage(MessageExt message) {
            announceAppend(store);
            return null;
        }
    }
}
