package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.queues.LogMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.jspecify.annotations.NullMarked;
import org.rocksdb.RocksDBException;

/**
 * Dispatches the messages that RocketMQ's recovery skips between the end of the queues and its own first message.
 *
 * <ul>
 *   <li>A crash loses the entries in RocksDB since their last flush, and the recovery reads at most {@code commitLogRecoverMaxNum}
 *       files. Both ends of a queue would look intact.
 *   <li>After a graceful stop, the recovery continues with the messages that begin after the end of the queues, and omits the one that
 *       begins exactly there.
 * </ul>
 *
 * <p>{@link QueueReplay} cannot do this. It writes only queues in files, and only after that recovery, whereas RocksDB and the compaction
 * logs must get these messages before the later ones.
 */
@NullMarked
public final class RecoveryGap {
    private final DefaultMessageStore store;
    private boolean done;

    public RecoveryGap(DefaultMessageStore store) {
        this.store = store;
    }

    /** Keeps the order of the log, so that another crash leaves no gap either. */
    public void beforeDispatch(DispatchRequest next) {
        // A store counts as shut down until it is started.
        done |= !store.isShutdown();
        if (done) {
            return;
        }
        done = true;
        try {
            dispatchUntil(next.getCommitLogOffset());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the messages that the recovery skips cannot be dispatched; check the disk", e);
        }
    }

    private void dispatchUntil(long end) throws IOException {
        QueueStorage storage = new QueueStorage(store);
        LogMessages log = new LogMessages(store);
        // The queues of an empty database lack their first entries, and are rebuilt.
        long flushedUntil = storage.isRocksDb() ? storage.writtenUntil() : 0;
        if (flushedUntil > 0) {
            log.forEach(flushedUntil, end, this::dispatch);
            return;
        }
        // Only one message, because the confirm offset of an unmodified broker can be as old as its last start.
        long confirmed = store.getStoreCheckpoint().getConfirmPhyOffset();
        Optional<DispatchRequest> skipped = confirmed < end ? log.at(confirmed) : Optional.empty();
        if (skipped.isPresent()) {
            dispatch(skipped.get());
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
