package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.runtime.WakeUpBatch;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.store.ha.WaitNotifyObject;
import org.jspecify.annotations.NullMarked;

/**
 * Wakes the threads that send the commit log to slaves once for a series of appends, which then travel in one frame. The threads poll while a
 * send waits for the write buffer: they cannot read its message at the wake-up, and would then sleep for 100 ms.
 */
@NullMarked
final class SenderWakeUps extends WaitNotifyObject {
    private static final long POLL_MS = 1;

    private final BooleanSupplier awaitsBufferedWrite;
    private final Runnable wakeSenders = super::wakeupAll;

    /** Each connection has a thread. RocketMQ keeps its entry permanently, and each send visits all entries. */
    private final Map<Long, Thread> senders = new ConcurrentHashMap<>();

    SenderWakeUps(BooleanSupplier awaitsBufferedWrite) {
        this.awaitsBufferedWrite = awaitsBufferedWrite;
    }

    @Override
    public void allWaitForRunning(long ms) {
        Thread current = Thread.currentThread();
        if (!senders.containsKey(current.threadId())) {
            senders.put(current.threadId(), current);
            senders.values().removeIf(sender -> !sender.isAlive());
            waitingThreadTable.keySet().retainAll(senders.keySet());
        }
        super.allWaitForRunning(awaitsBufferedWrite.getAsBoolean() ? POLL_MS : ms);
    }

    @Override
    public void wakeupAll() {
        WakeUpBatch.runOrDefer(wakeSenders);
    }
}
