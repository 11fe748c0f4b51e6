package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.services.progress.ProgressSync;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies {@link ProgressSync} to the timer: it holds the checkpoint in memory, and passes snapshots on to RocketMQ's mapped file. */
@NullMarked
public final class SyncedCheckpoint extends TimerCheckpoint {
    private final TimerCheckpoint file;
    private final ProgressSync sync;
    private volatile @Nullable Thread ignored;
    private volatile Consumer<TimerCheckpoint> limit = snapshot -> {};
    private final AtomicLong flushes = new AtomicLong();
    private long writtenFlush;
    private boolean closed;

    private SyncedCheckpoint(TimerCheckpoint file, ProgressSync sync) {
        this.file = file;
        this.sync = sync;
        copy(file, this);
    }

    /** Replaces the checkpoint of a timer that is not loaded yet. */
    public static SyncedCheckpoint addTo(TimerMessageStore timer, ProgressSync sync) {
        SyncedCheckpoint checkpoint = new SyncedCheckpoint(timer.getTimerCheckpoint(), sync);
        ServiceInternals.replaceCheckpoint(timer, checkpoint);
        return checkpoint;
    }

    /** The thread that notices a promotion flushes, and then repeats all that was delivered while it waited. */
    void ignoreFlushesOf(Thread thread) {
        ignored = thread;
    }

    /** @param limit moves a snapshot back before it is stored */
    void limitBy(Consumer<TimerCheckpoint> limit) {
        this.limit = limit;
    }

    /** RocketMQ's recovery overwrites the value in memory with the end that it has found. */
    long storedTimerLogEnd() {
        return file.getLastTimerLogFlushPos();
    }

    private TimerCheckpoint snapshot() {
        TimerCheckpoint snapshot = new TimerCheckpoint();
        copy(this, snapshot);
        limit.accept(snapshot);
        return snapshot;
    }

    @Override
    public void flush() {
        if (Thread.currentThread().equals(ignored)) {
            return;
        }
        long flush = flushes.incrementAndGet();
        TimerCheckpoint snapshot = snapshot();
        if (sync.awaitLog()) {
            write(snapshot, flush);
        }
    }

    /** A flush that began before a rewind must not overwrite it. */
    private synchronized void write(TimerCheckpoint snapshot, long flush) {
        if (!closed && flush > writtenFlush) {
            writtenFlush = flush;
            copy(snapshot, file);
            file.flush();
        }
    }

    @Override
    public void shutdown() {
        TimerCheckpoint snapshot = snapshot();
        close(sync.awaitLog() ? snapshot : file);
    }

    private synchronized void close(TimerCheckpoint last) {
        closed = true;
        copy(last, file);
        file.shutdown();
    }

    private static void copy(TimerCheckpoint from, TimerCheckpoint to) {
        to.setLastReadTimeMs(from.getLastReadTimeMs());
        to.setLastTimerLogFlushPos(from.getLastTimerLogFlushPos());
        to.setLastTimerQueueOffset(from.getLastTimerQueueOffset());
        to.setMasterTimerQueueOffset(from.getMasterTimerQueueOffset());
        to.getDataVersion().assignNewOne(from.getDataVersion());
    }
}
