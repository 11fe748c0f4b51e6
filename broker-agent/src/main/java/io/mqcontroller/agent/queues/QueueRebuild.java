package io.mqcontroller.agent.queues;

import io.mqcontroller.shared.files.FileSync;
import java.io.BufferedInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;

/**
 * Replaces queues by those in a {@link RebuildPlan}, and adds the messages that were dispatched since. It needs no master, and the plan
 * stays in the store until the queues are synced: neither a failover nor a crash leaves a master with half a queue.
 */
public final class QueueRebuild {
    private static final String PLAN = "queueRebuild";

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueStartDispatcher dispatcher;
    private final Runnable onFinished;
    private final Path plan;
    private final AtomicLong steps = new AtomicLong();
    private volatile boolean closing;

    public QueueRebuild(
            DefaultMessageStore store, StoreQueues queues, QueueStartDispatcher dispatcher, Runnable onFinished) {
        this.store = store;
        this.queues = queues;
        this.dispatcher = dispatcher;
        this.onFinished = onFinished;
        plan = Path.of(store.getMessageStoreConfig().getStorePathRootDir(), PLAN);
    }

    /** Names a file for a new plan. The follower of an earlier master may still be writing its own. */
    public Path newDraft() throws IOException {
        return Files.createTempFile(plan.getParent(), PLAN + "-", ".draft");
    }

    /** Removes the drafts that a crash has left. */
    public void removeDrafts() throws IOException {
        try (var drafts = Files.newDirectoryStream(plan.getParent(), PLAN + "*.draft")) {
            for (Path draft : drafts) {
                Files.delete(draft);
            }
        }
    }

    /** Plans to rebuild queues from the commit log alone, unless there is a plan. For a store that is not loaded yet. */
    public static void planFromLog(DefaultMessageStore store, Set<QueueId> ids) throws Exception {
        Path plan = Path.of(store.getMessageStoreConfig().getStorePathRootDir(), PLAN);
        if (!ids.isEmpty() && !Files.exists(plan)) {
            Path draft = plan.resolveSibling(PLAN + ".draft");
            RebuildPlan.writeFromLog(
                    store, draft, ids.stream().collect(Collectors.toMap(id -> id, id -> new RebuildPlan.Replay(0, 0))));
            FileSync.publish(draft, plan);
        }
    }

    /** For any thread. */
    public long steps() {
        return steps.get();
    }

    /** Interrupts a rebuild. For any thread. */
    public void close() {
        closing = true;
    }

    public void run(Path draft) throws IOException {
        finish();
        FileSync.publish(draft, plan);
        finish();
    }

    /** Carries out the plan in the store, if there is one. Safe to repeat. */
    public void finish() throws IOException {
        if (!Files.exists(plan)) {
            return;
        }
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(plan)))) {
            if (in.readInt() != RebuildPlan.FORMAT) {
                throw new IOException(plan + " has an unknown format; start the release that wrote it");
            }
            dispatcher.whilePaused(() -> rebuild(in));
        }
        onFinished.run();
        Files.delete(plan);
        FileSync.sync(plan.getParent());
    }

    private void rebuild(DataInput in) throws IOException {
        long asOf = in.readLong();
        Map<QueueId, Long> newerFrom = new HashMap<>();
        Set<QueueId> empty = new HashSet<>();
        for (int left = in.readInt(); left > 0; left--) {
            QueueId id = QueueId.read(in);
            QueueState state = QueueState.read(in);
            if (!replace(id, state, in)) {
                empty.add(id);
            }
            newerFrom.put(id, Math.max(asOf, state.lastPosition() + 1));
        }
        queues.scanDispatched(asOf, message -> append(message, newerFrom, empty));
        queues.finishAppended();
        queues.sync(newerFrom.keySet());
        if (!queues.areWritable()) {
            throw new IOException("this broker cannot write its queues; check the disk");
        }
    }

    /** Returns whether the plan has entries for this queue. */
    private boolean replace(QueueId id, QueueState state, DataInput in) throws IOException {
        queues.delete(id);
        boolean empty = true;
        while (in.readBoolean()) {
            step();
            QueueEntry entry = QueueEntry.read(in);
            long storedAtWallMs = in.readLong();
            if (empty) {
                beginWith(id, entry);
            }
            empty = false;
            // After a crash the log may be shorter than the plan. The dispatcher adds what it reaches later.
            if (entry.position() < store.getReputFromOffset()) {
                queues.append(id, entry, storedAtWallMs);
            }
        }
        if (empty && state.end() > 0) {
            queues.beginQuietlyAt(id, state.end());
        }
        return !empty;
    }

    private void beginWith(QueueId id, QueueEntry first) throws IOException {
        if (first.offset() > 0 && queues.mayBeginBefore(first.position())) {
            queues.beginAt(id, first.offset());
        }
    }

    private void append(DispatchRequest message, Map<QueueId, Long> newerFrom, Set<QueueId> empty) throws IOException {
        step();
        for (Map.Entry<QueueId, QueueEntry> entry : queues.entriesOf(message).entrySet()) {
            if (message.getCommitLogOffset() >= newerFrom.getOrDefault(entry.getKey(), Long.MAX_VALUE)) {
                if (empty.remove(entry.getKey()) || entry.getValue().offset() == 0) {
                    queues.finishAppended();
                    queues.delete(entry.getKey());
                    beginWith(entry.getKey(), entry.getValue());
                }
                queues.append(entry.getKey(), entry.getValue(), message.getStoreTimestamp());
            }
        }
    }

    private void step() throws IOException {
        steps.incrementAndGet();
        if (closing) {
            throw new IOException("the store is closing; the rebuild continues after the next start");
        }
    }
}
