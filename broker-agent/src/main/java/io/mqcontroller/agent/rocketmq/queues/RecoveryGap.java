package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.compat.QueueStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.jspecify.annotations.NullMarked;
import org.rocksdb.RocksDBException;

/**
 * Dispatches the messages between the last flush of the queues in RocksDB and the start of RocketMQ's recovery. A crash loses all entries
 * since that flush, and the recovery reads at most {@code commitLogRecoverMaxNum} files. Both ends of a queue would look intact.
 */
@NullMarked
final class RecoveryGap {
    private final DefaultMessageStore store;
    private boolean done;

    RecoveryGap(DefaultMessageStore store) {
        this.store = store;
        done = !new QueueStorage(store).isRocksDb();
    }

    /** Keeps the order of the log, so that another crash leaves no gap either. */
    void beforeDispatch(DispatchRequest next) {
        // A store counts as shut down until it is started.
        done |= !store.isShutdown();
        if (done) {
            return;
        }
        done = true;
        long flushedUntil = new QueueStorage(store).writtenUntil();
        // The queues of an empty database lack their first entries, and are rebuilt.
        if (flushedUntil > 0) {
            try {
                new LogMessages(store).forEach(flushedUntil, next.getCommitLogOffset(), this::dispatch);
            } catch (IOException e) {
                throw new UncheckedIOException("the queues in RocksDB cannot be restored; check the disk", e);
            }
        }
    }

    private void dispatch(DispatchRequest message) throws IOException {
        try {
            store.doDispatch(message);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }
}
