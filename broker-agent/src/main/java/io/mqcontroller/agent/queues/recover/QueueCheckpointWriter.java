package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.queues.QueueFiles;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueScanner;
import io.mqcontroller.agent.queues.QueueStartDispatcher;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.StoreCheckpoint;
import org.jspecify.annotations.NullMarked;

/** Keeps a store's {@link QueueCheckpoint} current, and reads only the queues that have changed. For any thread. */
@NullMarked
public final class QueueCheckpointWriter {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueStartDispatcher dispatcher;
    private final QueueScanner scanner;
    private final Path file;
    private final Map<QueueId, QueueState> states = new HashMap<>();
    private final Set<QueueId> changed = new HashSet<>();
    private final Job job = new Job(JobKind.CHECKPOINT_QUEUES);
    private final AtomicLong rebuilds = new AtomicLong();
    private volatile long coveredRebuilds;
    private long writtenAtWallMs;
    private boolean running;
    private long syncedUntil;
    /** RocketMQ takes all that it has loaded for synced, although a killed process leaves it in the page cache. */
    private volatile boolean loadedAreSynced;
    /** The highest position of a message in {@link #states}. A recovery leaves entries that are ahead of the dispatcher. */
    private volatile long lastPosition = QueueState.NO_POSITION;

    QueueCheckpointWriter(DefaultMessageStore store, StoreQueues queues, QueueStartDispatcher dispatcher) {
        this.store = store;
        this.queues = queues;
        this.dispatcher = dispatcher;
        scanner = new QueueScanner(store::getConsumeQueueTable);
        file = Path.of(store.getMessageStoreConfig().getStorePathRootDir(), "queueCheckpoint");
    }

    public Path file() {
        return file;
    }

    /** To be called when the queues have been checked against the previous checkpoint. */
    synchronized void start(long syncedAtStart) {
        running = true;
        syncedUntil = syncedAtStart;
        loadedAreSynced = syncedAtStart >= store.getMaxPhyOffset();
        update();
        job.repeat(() -> {
            update();
            syncLoaded(syncedAtStart);
        });
    }

    private void syncLoaded(long from) throws IOException {
        if (!loadedAreSynced) {
            for (QueueFiles files : QueueFiles.allOf(store)) {
                if (files.queue().getMaxPhysicOffset() >= from) {
                    files.syncFrom(from);
                }
            }
            loadedAreSynced = true;
        }
    }

    /** Does not block: a promotion may finish a rebuild, and a large rebuild has many batches. */
    void onRebuilt() {
        rebuilds.incrementAndGet();
    }

    /** To be called before a slave counts as fit. With the old checkpoint, a start would not notice the loss of rebuilt entries. */
    public void updateIfRebuilt() {
        if (coveredRebuilds < rebuilds.get()) {
            update();
        }
    }

    public synchronized void update() {
        long before = rebuilds.get();
        writeOrRemove(QueueCheckpoint.OPEN);
        coveredRebuilds = before;
    }

    /** Does not block. */
    boolean mayReachBeyond(long position) {
        return position < store.getReputFromOffset() || position <= lastPosition;
    }

    /** Runs a change after which the previous checkpoint is wrong. */
    synchronized void updateAfter(QueueStartDispatcher.Change truncation) throws IOException {
        try {
            truncation.run();
        } finally {
            writtenAtWallMs = 0;
            update();
        }
    }

    /** To be called when the commit log no longer grows. */
    public synchronized void close() {
        job.end();
        writtenAtWallMs = 0;
        writeOrRemove(store.getMaxPhyOffset());
        running = false;
    }

    private void writeOrRemove(long closedAt) {
        try {
            if (running) {
                if (closedAt != QueueCheckpoint.OPEN) {
                    // The next start checks no entry.
                    syncLoaded(syncedUntil);
                }
                write(closedAt);
            }
        } catch (IOException | RuntimeException | InternalError e) {
            writtenAtWallMs = 0;
            // The previous one may name truncated messages, or queues whose deletion could not be recorded.
            if (file.toFile().delete()) {
                LOG.warn("agent: {} cannot be written, and was removed; check the disk: {}", file, e.toString());
            }
        }
    }

    private void write(long closedAt) throws IOException {
        queues.deletions().sync();
        long asOf = store.getReputFromOffset();
        queues.awaitReadable(dispatcher.dispatchedEnd());
        long nowWallMs = System.currentTimeMillis();
        long syncedBefore = syncedUntil;
        // A rebuild writes older entries, but syncs them itself.
        syncedUntil = Math.min(asOf, loadedAreSynced ? Math.max(syncedUntil, firstUnsynced()) : syncedUntil);
        if (readChanges()
                || syncedUntil != syncedBefore
                || Math.abs(nowWallMs - writtenAtWallMs) > QueueCheckpoint.MAX_AGE_MS / 2) {
            secureLog();
            new QueueCheckpoint(asOf, nowWallMs, closedAt, states, OptionalLong.of(syncedUntil), outlived(asOf))
                    .write(file);
            writtenAtWallMs = nowWallMs;
        }
    }

    private Map<QueueId, Long> outlived(long asOf) {
        Map<QueueId, Long> outlived = new HashMap<>();
        states.forEach((id, state) -> {
            long deletion = queues.deletedBefore(id);
            // The state is read again after the record, because the queue may have been deleted just now.
            if (deletion >= asOf
                    && state.lastPosition() == QueueState.NO_POSITION
                    && queues.state(id).equals(state)) {
                outlived.put(id, deletion);
            }
        });
        return outlived;
    }

    private long firstUnsynced() {
        return QueueFiles.allOf(store).stream()
                .flatMap(files -> files.firstUnsynced().stream())
                .mapToLong(QueueFiles.Slot::logPosition)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether there were any. */
    private boolean readChanges() {
        scanner.scan(changed::add);
        long logBegin = store.getMinPhyOffset();
        states.forEach((id, state) -> {
            if (state.beginsBefore(logBegin)) {
                changed.add(id);
            }
        });
        for (QueueId id : changed) {
            QueueState state = queues.state(id);
            if (state.end() == 0) {
                states.remove(id);
            } else if (!state.equals(QueueState.UNKNOWN)) {
                states.put(id, state);
            }
        }
        lastPosition = states.values().stream()
                .mapToLong(QueueState::lastPosition)
                .max()
                .orElse(QueueState.NO_POSITION);
        boolean any = !changed.isEmpty();
        changed.clear();
        return any;
    }

    /** Makes RocketMQ's recovery reach the messages that the checkpoint names, or every power cut would look like damage. */
    private void secureLog() {
        long dispatched = Math.min(store.getReputFromOffset(), store.getMaxPhyOffset());
        new LogRanges(store).sync(store.getFlushedWhere(), dispatched);
        StoreCheckpoint recovery = store.getStoreCheckpoint();
        if (recovery.getConfirmPhyOffset() < dispatched) {
            recovery.setConfirmPhyOffset(dispatched);
        }
        recovery.flush();
    }
}
