package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.compat.QueueStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;

/**
 * Lets one operation at a time change the queues beside the dispatcher: a rebuild, a truncation, a promotion, or the close of the store.
 * The lock covers local disk work only, never a request, and neither the dispatcher nor the replication of messages takes it.
 */
final class QueueMaintenance {
    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueStartDispatcher dispatcher;
    private final QueueRebuild rebuild;
    private boolean opened;
    private boolean closed;

    interface PlanWriter {
        void write(Path draft) throws Exception;
    }

    QueueMaintenance(DefaultMessageStore store, StoreQueues queues, QueueStartDispatcher dispatcher) {
        this.store = store;
        this.queues = queues;
        this.dispatcher = dispatcher;
        rebuild = new QueueRebuild(store, queues, dispatcher);
    }

    /** Makes all stored queues appear in the store's table, once. */
    synchronized void openAll() throws IOException {
        if (!opened && !closed) {
            rebuild.removeDrafts();
            new QueueStorage(store).openAll();
            opened = true;
        }
    }

    /**
     * Returns whether a slave's queues hold all messages before a position that its master has confirmed. RocketMQ would tell the slave
     * of that confirmation only with the next message or heartbeat, and a switchover would wait for it.
     */
    synchronized boolean dispatchUntil(long confirmed, BooleanSupplier cancelled) throws IOException {
        HAClient replication = store.getHaService().getHAClient();
        // Before TRANSFER the log may still hold what the master does not have.
        if (closed
                || cancelled.getAsBoolean()
                || replication == null
                || replication.getCurrentState() != HAConnectionState.TRANSFER
                || store.getMaxPhyOffset() < confirmed) {
            return false;
        }
        if (store.getConfirmOffset() < confirmed) {
            store.setConfirmOffset(confirmed);
        }
        if (store.getReputFromOffset() < confirmed) {
            return false;
        }
        queues.awaitReadable(dispatcher.dispatchedEnd());
        return true;
    }

    void rebuild(PlanWriter plan, BooleanSupplier cancelled) throws Exception {
        Path draft = rebuild.newDraft();
        try {
            plan.write(draft);
            synchronized (this) {
                if (!closed && !cancelled.getAsBoolean()) {
                    rebuild.run(draft);
                }
            }
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Completes a rebuild that was interrupted. */
    synchronized void finishRebuild(BooleanSupplier cancelled) throws IOException {
        if (!closed && !cancelled.getAsBoolean()) {
            rebuild.finish();
        }
    }

    synchronized void truncate(long end, Runnable truncation) {
        try {
            // A plan points into the log as it is now.
            finishRebuild(() -> false);
            QueueStorage storage = new QueueStorage(store);
            boolean dispatched = end < store.getReputFromOffset();
            if (dispatched && storage.isRocksDb()) {
                // An entry that is still on its way would be written after the truncation.
                dispatcher.whilePaused(queues::finishAppended);
            }
            boolean shortensQueues = dispatched || (storage.isRocksDb() && end < storage.writtenUntil());
            try {
                truncation.run();
            } finally {
                dispatcher.onTruncation(end);
            }
            if (shortensQueues) {
                openAll();
                dispatcher.whilePaused(() -> queues.deleteEmptied(end));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("its queues cannot be truncated with its commit log: " + e.getMessage(), e);
        }
    }

    synchronized void close() {
        closed = true;
        // The next start dispatches from the stored offset on, which a master without slaves never updates: deleted
        // queues would return.
        if (store.getReputFromOffset() > 0) {
            store.setConfirmOffset(Math.max(store.getConfirmOffset(), store.getReputFromOffset()));
        }
    }
}
