package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.compat.DispatcherLoop;
import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.queues.EntryRepair;
import io.mqcontroller.agent.queues.QueueEntry;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueRebuild;
import io.mqcontroller.agent.queues.QueueStartDispatcher;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.RebuildPlan;
import io.mqcontroller.agent.queues.StoreQueues;
import io.mqcontroller.agent.store.Deletion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;

/**
 * Lets one operation at a time change the queues beside the dispatcher: a rebuild, a truncation, a promotion, or the close of the store.
 * The lock covers local disk work only, never a request, and neither the dispatcher nor the replication of messages takes it.
 */
public final class QueueMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueStartDispatcher dispatcher;
    private final QueueRebuild rebuild;
    private final QueueCheckpointWriter checkpoints;
    private final EntryRepair entries;
    private final QueueReplay replay;
    private volatile boolean postponed;
    private boolean recovered;
    private boolean opened;
    private boolean closed;

    public interface PlanWriter {
        void write(Path draft) throws Exception;
    }

    public QueueMaintenance(DefaultMessageStore store, StoreQueues queues, QueueStartDispatcher dispatcher) {
        this.store = store;
        this.queues = queues;
        this.dispatcher = dispatcher;
        entries = new EntryRepair(store, queues);
        checkpoints = new QueueCheckpointWriter(store, queues, dispatcher);
        rebuild = new QueueRebuild(store, queues, dispatcher, checkpoints::onRebuilt);
        replay = QueueReplay.addTo(store, queues, dispatcher, checkpoints.file());
    }

    public QueueReplay replay() {
        return replay;
    }

    public long rebuildSteps() {
        return rebuild.steps();
    }

    public QueueCheckpointWriter checkpoints() {
        return checkpoints;
    }

    /** Rebuilds the damaged queues of a starting store. After a failure, the next promotion or comparison tries again. */
    public synchronized void start() {
        queues.onLoaded();
        dispatcher.onTruncation(store.getMaxPhyOffset());
        // The log's volume may be missing. The next start then needs the checkpoint and the deletions as they are.
        postponed = store.getMaxPhyOffset() <= 0 && Files.exists(checkpoints.file());
        if (!postponed) {
            check();
        }
    }

    /** With a role, an empty commit log becomes this store's log. */
    public void beforeFollow() {
        if (postponed) {
            check();
        }
    }

    private void check() {
        try {
            finishRebuild(() -> false);
        } catch (IOException e) {
            LOG.warn("agent: the consume queues could not be checked", e);
        }
    }

    private void recover() throws IOException {
        openAll();
        Map<QueueId, RebuildPlan.Replay> damaged = new HashMap<>();
        dispatcher.whilePaused(() -> damaged.putAll(new QueueRecovery(store, queues).findDamaged(checkpoints.file())));
        if (!damaged.isEmpty()) {
            try {
                rebuild(draft -> RebuildPlan.writeFromLog(store, draft, damaged), List.of(), () -> false);
            } catch (Exception e) {
                throw new IOException("its damaged queues cannot be rebuilt: " + e.getMessage(), e);
            }
        }
        // The recovery may have truncated the queues.
        new QueueStorage(store).flushDatabase();
        recovered = true;
        checkpoints.start(replay.syncedUntil());
    }

    /** Corrects an entry of a master from its commit log. */
    public synchronized void correct(QueueId id, long offset) throws IOException {
        long position =
                closed ? QueueState.NO_POSITION : queues.view(id).positionAt().applyAsLong(offset);
        if (position != QueueState.NO_POSITION) {
            entries.correct(id, offset, position);
        }
    }

    /** Corrects an entry of a slave from its commit log, if it differs from the master's. Returns whether the master's is suspect. */
    public synchronized boolean differsAfterCorrection(QueueId id, QueueEntry master, BooleanSupplier cancelled)
            throws Exception {
        if (closed || !queues.differs(id, master)) {
            return false;
        }
        if (new QueueStorage(store).isRocksDb() && entries.isWrong(id, master.offset(), master.position())) {
            // RocksDB would take a corrected entry for the end of its queue.
            long from = Math.max(0, Math.min(queues.state(id).firstPosition(), master.position()));
            rebuild(
                    draft -> RebuildPlan.writeFromLog(store, draft, Map.of(id, new RebuildPlan.Replay(from, 0))),
                    List.of(),
                    cancelled);
            return false;
        }
        return !entries.correct(id, master.offset(), master.position()) && !EntryRepair.holdsDueTimes(id);
    }

    /** Stores a master's records, unless a truncation or a promotion has come first. */
    public synchronized void adopt(List<Deletion> records, long completeFrom, BooleanSupplier cancelled)
            throws IOException {
        if (!closed && !cancelled.getAsBoolean()) {
            queues.deletions().putAll(records);
            queues.deletions().setCompleteFrom(completeFrom);
            queues.deletions().sync();
        }
    }

    /** Makes all stored queues appear in the store's table, once. */
    public synchronized void openAll() throws IOException {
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
    public synchronized boolean dispatchUntil(long confirmed, BooleanSupplier cancelled) throws IOException {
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
            DispatcherLoop.wake(store);
            return false;
        }
        queues.awaitReadable(dispatcher.dispatchedEnd());
        return true;
    }

    /** @param records the deletions that apply to the rebuilt queues */
    public void rebuild(PlanWriter plan, List<Deletion> records, BooleanSupplier cancelled) throws Exception {
        Path draft = rebuild.newDraft();
        try {
            plan.write(draft);
            synchronized (this) {
                if (!closed && !cancelled.getAsBoolean()) {
                    queues.deletions().putAll(records);
                    queues.deletions().sync();
                    rebuild.run(draft);
                }
            }
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Completes a rebuild that was interrupted. */
    public synchronized void finishRebuild(BooleanSupplier cancelled) throws IOException {
        if (!closed && !cancelled.getAsBoolean()) {
            if (!recovered) {
                postponed = false;
                queues.deletions().limitTo(store.getMaxPhyOffset());
            }
            rebuild.finish();
            if (!recovered && new QueueStorage(store).isSupported()) {
                recover();
            }
        }
    }

    public synchronized void truncate(long end, Runnable truncation) {
        try {
            // A plan points into the log as it is now.
            finishRebuild(() -> false);
            // A promotion often truncates half a message, and must not wait for a checkpoint.
            if (checkpoints.mayReachBeyond(end)) {
                checkpoints.updateAfter(() -> shorten(end, truncation));
            } else {
                shorten(end, truncation);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("its queues cannot be truncated with its commit log: " + e.getMessage(), e);
        }
    }

    private void shorten(long end, Runnable truncation) throws IOException {
        QueueStorage storage = new QueueStorage(store);
        boolean dispatched = end < store.getReputFromOffset();
        if (dispatched && storage.isRocksDb()) {
            // An entry that is still on its way would be written after the truncation.
            dispatcher.whilePaused(queues::finishAppended);
        }
        boolean shortensQueues = dispatched || (storage.isRocksDb() && end < storage.writtenUntil());
        Map<QueueId, QueueEntry> ends = shortensQueues ? queues.endsAtRisk(end) : Map.of();
        try {
            truncation.run();
        } finally {
            dispatcher.onTruncation(end);
            queues.onTruncation(end);
            queues.deletions().limitTo(store.getMaxPhyOffset());
        }
        if (shortensQueues) {
            openAll();
            dispatcher.whilePaused(() -> {
                queues.restoreEnds(ends);
                queues.deleteEmptied(end);
            });
            // After a crash, the truncated entries would return in the place of the next ones.
            storage.flushDatabase();
        }
    }

    public void close() {
        rebuild.close();
        closeWhenIdle();
    }

    private synchronized void closeWhenIdle() {
        closed = true;
        // The next start dispatches from the stored offset on, which a master without slaves never updates.
        if (store.getReputFromOffset() > 0) {
            store.setConfirmOffset(Math.max(store.getConfirmOffset(), store.getReputFromOffset()));
        }
    }
}
