package io.mqcontroller.agent.rocketmq.log;

import java.nio.ByteBuffer;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.rocksdb.RocksDBException;

/**
 * Dispatches the message that RocketMQ skips when it loads a store after a graceful stop. Dispatching had ended at the confirm offset
 * then. RocketMQ continues with the messages that begin after it, but not with the one that begins at it. A compaction log would get a
 * gap, as would the queues of a store that combines files and RocksDB, which the agent does not replay.
 */
public final class SkippedMessageDispatcher implements CommitLogDispatcher {
    private final DefaultMessageStore store;
    private boolean done;

    private SkippedMessageDispatcher(DefaultMessageStore store) {
        this.store = store;
    }

    /** Before the store is loaded. */
    public static void addTo(DefaultMessageStore store) {
        store.getDispatcherList().addFirst(new SkippedMessageDispatcher(store));
    }

    @Override
    public void dispatch(DispatchRequest next) throws RocksDBException {
        // A store counts as shut down until it is started, and again while it stops.
        done = done || !store.isShutdown();
        if (done || next.getCommitLogOffset() <= confirmed()) {
            return;
        }
        done = true;
        byte[] message = new LogRanges(store).messageAt(confirmed());
        DispatchRequest skipped = store.checkMessageAndReturnSize(ByteBuffer.wrap(message), false, false, false);
        if (skipped.isSuccess() && skipped.getMsgSize() > 0) {
            store.doDispatch(skipped);
        }
    }

    private long confirmed() {
        return store.getStoreCheckpoint().getConfirmPhyOffset();
    }
}
