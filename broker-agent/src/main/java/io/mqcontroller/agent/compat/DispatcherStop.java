package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.jobs.Wait;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * Ends the thread that builds a store's queues. All releases wait for it to reach the end of the log: 5 s in vain if half a message is there,
 * and in 5.3.2 and 5.3.3 90 s, with one core busy, if a part is not confirmed. So the thread is told that it has reached the end.
 */
public final class DispatcherStop {
    /** For about as long as RocketMQ itself waits for a thread. */
    private static final long END_WITHIN_MS = 90_000;

    private DispatcherStop() {}

    /** Leaves the store with the belief that all of its log is in the queues. Nothing may be confirmed meanwhile. */
    public static void atOnce(DefaultMessageStore store) {
        ServiceThread dispatcher = askToStop(store);
        // Until it has ended: it may be at work, and overwrite what it was told.
        Wait.despiteInterrupts(
                () -> {
                    StoreInternals.dispatchFrom(store, store.getMaxPhyOffset());
                    return !isAlive(dispatcher);
                },
                END_WITHIN_MS);
        StoreInternals.dispatchFrom(store, store.getMaxPhyOffset());
    }

    /** For a store that closes, and replicates no more. It counts as closed in order only if its queues end at the confirm offset. */
    public static void atConfirmOffset(DefaultMessageStore store) {
        if (store.getMaxPhyOffset() <= store.getConfirmOffset()) {
            return;
        }
        ServiceThread dispatcher = askToStop(store);
        Wait.despiteInterrupts(() -> !isAlive(dispatcher) || store.dispatchBehindBytes() <= 0, END_WITHIN_MS);
        long reached = store.getReputFromOffset();
        atOnce(store);
        StoreInternals.dispatchFrom(store, reached);
    }

    /** Ends the thread and keeps its position. The caller must make it leave a log that keeps growing. */
    public static void awaitEnd(DefaultMessageStore store) {
        ServiceThread dispatcher = askToStop(store);
        // Without a limit: no queue may be changed beside a thread that hangs on the disk.
        Wait.despiteInterrupts(() -> !isAlive(dispatcher), Wait.UNLIMITED);
    }

    private static ServiceThread askToStop(DefaultMessageStore store) {
        ServiceThread dispatcher = StoreInternals.dispatcher(store);
        dispatcher.makeStop();
        LockSupport.unpark(StoreInternals.threadOf(dispatcher));
        return dispatcher;
    }

    private static boolean isAlive(ServiceThread dispatcher) {
        Thread thread = StoreInternals.threadOf(dispatcher);
        return thread != null && thread.isAlive();
    }
}
