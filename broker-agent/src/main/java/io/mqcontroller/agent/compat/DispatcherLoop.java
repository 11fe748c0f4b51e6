package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageLock;
import org.apache.rocketmq.store.config.BrokerRole;

/**
 * Runs RocketMQ's dispatcher, which builds the queues, when it has work. All releases poll the log every millisecond instead.
 *
 * <p>The dispatcher is woken when a message becomes readable. While messages follow each other closely, it collects them for a
 * millisecond. A slave that serves no consumers collects them until a batch is full, or until the end of its rest. That end also bounds
 * the delay after a missed wake-up.
 */
public final class DispatcherLoop extends Thread {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long BUSY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A promotion waits for the dispatch of up to this much. */
    private static final long SLAVES_BATCH_BYTES = 32 << 10;

    private final DefaultMessageStore store;
    private final ServiceThread dispatcher;
    private volatile boolean resting;
    private volatile long restNanos = REST_NANOS;
    private boolean busy = true;

    private DispatcherLoop(DefaultMessageStore store, ServiceThread dispatcher) {
        super(dispatcher.getServiceName());
        setDaemon(dispatcher.isDaemon());
        this.store = store;
        this.dispatcher = dispatcher;
    }

    /** Before the store is loaded. */
    public static void addTo(DefaultMessageStore store) {
        PutMessageLock stock = (PutMessageLock) HiddenAccess.get(Hidden.APPEND_LOCK, store.getCommitLog());
        HiddenAccess.set(Hidden.APPEND_LOCK, store.getCommitLog(), new AppendNotice(store, stock));
    }

    /** Ends the dispatcher's thread if it runs, and continues from its position. */
    public static void takeOver(DefaultMessageStore store) {
        DispatcherStop.awaitEnd(store);
        ServiceThread dispatcher = StoreInternals.dispatcher(store);
        StoreInternals.runOn(dispatcher, new DispatcherLoop(store, dispatcher));
    }

    /** Tells the dispatcher that the log, or its confirmed part, may have grown. Any thread. */
    public static void announceAppend(DefaultMessageStore store) {
        if (StoreInternals.threadOf(StoreInternals.dispatcher(store)) instanceof DispatcherLoop loop
                && loop.resting
                && loop.isDue()) {
            LockSupport.unpark(loop);
        }
    }

    /** Ends the dispatcher's pause, for a caller that waits for it. Any thread. */
    public static void wake(DefaultMessageStore store) {
        LockSupport.unpark(StoreInternals.threadOf(StoreInternals.dispatcher(store)));
    }

    /** Waits until the confirmed part of the log is in the queues, but not for a long backlog. */
    public static void awaitConfirmed(DefaultMessageStore store) {
        long beganNanos = System.nanoTime();
        while (store.dispatchBehindBytes() > 0 && System.nanoTime() - beganNanos < TimeUnit.SECONDS.toNanos(1)) {
            wake(store);
            LockSupport.parkNanos(BUSY_PAUSE_NANOS / 4);
        }
    }

    /** For tests, which prove that a wake-up comes. */
    void restFor(long nanos) {
        restNanos = nanos;
    }

    @Override
    public void run() {
        while (!dispatcher.isStopped()) {
            try {
                pause();
                HiddenAccess.call(Hidden.DISPATCH, dispatcher);
            } catch (RuntimeException | InternalError e) {
                busy = true;
                LOG.warn("agent: the consume queues could not be built; trying again", e);
            }
        }
    }

    private void pause() {
        long beganNanos = System.nanoTime();
        if (busy) {
            LockSupport.parkNanos(BUSY_PAUSE_NANOS);
        }
        // A pause that has ended early was ended by a caller that waits for the next round.
        if (!busy || System.nanoTime() - beganNanos >= BUSY_PAUSE_NANOS) {
            // Written before the log is read, so that either this thread or the announcer sees the other.
            resting = true;
            busy = isDue();
            if (!busy && !dispatcher.isStopped()) {
                LockSupport.parkNanos(this, restNanos);
                busy = System.nanoTime() - beganNanos < BUSY_PAUSE_NANOS;
            }
            resting = false;
        }
        // As in RocketMQ, an interrupt only ends the pause: the flag would close the next file that is touched.
        Thread.interrupted();
    }

    /** Also true while the write buffer holds a message, because nothing announces its way into the log. */
    private boolean isDue() {
        long end = store.getMaxPhyOffset();
        if (store.isTransientStorePoolEnable()
                && store.getCommitLog().getMappedFileQueue().getMaxWrotePosition() > end) {
            return true;
        }
        boolean batches = store.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE
                && !store.getBrokerConfig().isSlaveReadEnable();
        return end - store.getReputFromOffset() >= (batches ? SLAVES_BATCH_BYTES : 1)
                && (boolean) HiddenAccess.resultOf(Hidden.HAS_UNDISPATCHED, dispatcher);
    }

    /** The release of this lock is the only step of RocketMQ's that follows each append, in every role. */
    private record AppendNotice(DefaultMessageStore store, PutMessageLock stock) implements PutMessageLock {
        @Override
        public void lock() {
            stock.lock();
        }

        @Override
        public void unlock() {
            stock.unlock();
            announceAppend(store);
            // The connections to the slaves rest too.
            store.getHaService().getWaitNotifyObject().wakeup();
        }
    }
}
