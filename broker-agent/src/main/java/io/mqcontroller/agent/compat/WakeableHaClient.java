package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

/**
 * Makes RocketMQ's replication client stop immediately. A role switch waits for its thread, and the group has no master meanwhile.
 *
 * <p>All releases let that thread wait for up to 5 s in a selector, or for a connection to a machine that is gone. Releases up to
 * 5.5.0 also lose a wake-up that comes just before a sleep.
 */
public abstract class WakeableHaClient extends AutoSwitchHAClient {
    private final Semaphore wakeUps = new Semaphore(0);
    private final Object connectLock = new Object();
    /** The client's thread while it is in {@link #interruptibly}; null otherwise. */
    private Thread connecting;

    /** RocketMQ keeps this time by the wall clock, which can jump. */
    private volatile long lastReadMs = Clock.monotonicMs();

    /** Opens a connection, and touches no file: an interrupt would close it. */
    @FunctionalInterface
    protected interface Connect {
        boolean attempt() throws IOException;
    }

    protected WakeableHaClient(
            AutoSwitchHAService service, DefaultMessageStore store, EpochFileCache epochs, Long brokerId)
            throws IOException {
        super(service, store, epochs, brokerId);
    }

    @Override
    public void init() throws IOException {
        super.init();
        // RocketMQ does not wait for a daemon to end. This one only counts bytes, and may sleep through its wake-up.
        StoreInternals.flowMonitorOf(this).setDaemon(true);
    }

    @Override
    public boolean connectMaster() throws IOException {
        // Clears a wake-up from before this thread started; see wakeup().
        StoreInternals.selectorOf(this).selectNow();
        return interruptibly(super::connectMaster);
    }

    /** Makes the attempt so that a stop interrupts it, and nothing after it. */
    protected final boolean interruptibly(Connect connect) throws IOException {
        synchronized (connectLock) {
            if (isStopped()) {
                return false;
            }
            connecting = Thread.currentThread();
        }
        try {
            return connect.attempt();
        } finally {
            synchronized (connectLock) {
                connecting = null;
                Thread.interrupted();
            }
        }
    }

    /** Ends the thread first: it starts the flow monitor, and RocketMQ's stop of a service that is just starting throws. */
    @Override
    public void shutdown() {
        // Only this state ends the reading of a socket that never runs empty.
        changeCurrentState(HAConnectionState.SHUTDOWN);
        shutdown(false);
        super.shutdown();
    }

    /** RocketMQ also calls this when it has marked the thread as stopped. */
    @Override
    public void wakeup() {
        if (wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
        // Only then: a select that returns early in the handshake makes RocketMQ send the handshake twice.
        if (isStopped()) {
            StoreInternals.selectorOf(this).wakeup();
            synchronized (connectLock) {
                if (connecting != null) {
                    connecting.interrupt();
                }
            }
        }
    }

    @Override
    protected void waitForRunning(long ms) {
        try {
            if (!isStopped() && wakeUps.tryAcquire(ms, TimeUnit.MILLISECONDS)) {
                wakeUps.drainPermits();
            }
        } catch (InterruptedException e) {
            // As in RocketMQ, an interrupt only ends the sleep: the flag would close the next file that is touched.
        }
    }

    protected final void onBytesRead() {
        lastReadMs = Clock.monotonicMs();
    }

    /** The newest epoch of the master's last handshake, or of the log here. */
    public abstract int newestKnownEpoch();

    /** When the master last sent something, by {@link Clock#monotonicMs}. */
    public final long lastReadMs() {
        return lastReadMs;
    }
}
