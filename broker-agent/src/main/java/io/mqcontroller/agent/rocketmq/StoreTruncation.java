package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.rocketmq.log.LogEraser;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.rocksdb.RocksDBException;

/**
 * Cuts a store's log, and the queues that are built from it. RocketMQ replaces the thread that builds them, and first waits for the
 * old one to reach the end of the log: 5 s in vain if half a message is there, and in 5.3.2 and 5.3.3 90 s if a part is not
 * confirmed. So the old one is told that it has reached the end, and the new one where to go on.
 */
final class StoreTruncation {
    private static final long LOOK_NANOS = 1_000_000;
    /** For about as long as RocketMQ itself waits for a thread. */
    private static final int MAX_LOOKS = 90_000;

    private StoreTruncation() {}

    /**
     * Leaves nothing behind this offset, be it the end of the log already. Nothing may be written meanwhile.
     *
     * @param end where a message begins, or the log ends
     */
    static void cut(DefaultMessageStore store, long end) {
        try {
            if (end < store.getMaxPhyOffset()) {
                shorten(store, end);
            }
            LogEraser.eraseBehindLog(store);
        } catch (IOException | RocksDBException e) {
            throw new IllegalStateException("the log could not be cut at " + end + ": " + e, e);
        }
    }

    /** Erases what was cut off queues. Nothing may get into them meanwhile. */
    static void eraseBehindQueues(DefaultMessageStore store) throws IOException {
        for (Map<Integer, ConsumeQueueInterface> topic :
                store.getConsumeQueueTable().values()) {
            for (ConsumeQueueInterface queue : topic.values()) {
                Optional<MappedFileQueue> files = StoreInternals.filesOf(queue);
                if (files.isPresent()) {
                    LogEraser.eraseBehindQueue(files.get());
                }
            }
        }
    }

    private static void shorten(DefaultMessageStore store, long end) throws IOException, RocksDBException {
        long reached = store.getReputFromOffset();
        long confirmed = store.getConfirmOffset();
        stopDispatcherAtTheEnd(store);
        try {
            // After the cut RocketMQ reads messages from the confirm offset on. If that lies within one, as batches end
            // anywhere, it
            // fails before it has started the new thread.
            store.setConfirmOffset(end);
            store.truncateDirtyFiles(end);
            eraseBehindQueues(store);
        } finally {
            store.setConfirmOffset(Math.min(confirmed, end));
            StoreInternals.dispatchFrom(store, Math.min(reached, end));
        }
    }

    /** Tells the thread until it has ended: it may be at work, and overwrite what it was told. */
    private static void stopDispatcherAtTheEnd(DefaultMessageStore store) {
        ServiceThread dispatcher = StoreInternals.dispatcher(store);
        dispatcher.makeStop();
        for (int i = 0; i < MAX_LOOKS && StoreInternals.threadOf(dispatcher).isAlive(); i++) {
            StoreInternals.dispatchFrom(store, store.getMaxPhyOffset());
            LockSupport.parkNanos(LOOK_NANOS);
        }
        StoreInternals.dispatchFrom(store, store.getMaxPhyOffset());
    }
}
