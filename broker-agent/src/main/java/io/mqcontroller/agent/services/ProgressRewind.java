package io.mqcontroller.agent.services;

import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.services.progress.OffsetLimits;
import io.mqcontroller.agent.services.progress.Progress;
import io.mqcontroller.agent.services.progress.ProgressHistory;
import io.mqcontroller.agent.store.SyncedCopies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Moves the services' positions back before a truncation, to where they were when the commit log ended there, and the consumer offsets
 * to their {@link OffsetLimits}. A truncation may remove the delivered copies of messages, or the checkpoints of pops, and keep the
 * originals. The replica would skip those if it were elected before it has saved its new master's positions.
 *
 * <p>For any thread; the lock covers local disk work only, and a promotion does not take it.
 */
@NullMarked
final class ProgressRewind {

    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    /** With this prefix, a rebuild by an earlier release sets the file aside too. */
    private static final String FILE = "checkpoint-progress";
    /** An older history only repeats more messages. */
    private static final long SAVE_PERIOD_MS = 10_000;
    /** A log with messages that are so much newer than the history was written by a broker that keeps none. */
    private static final long MAX_AGE_MS = TimeUnit.MINUTES.toMillis(10);

    private final DefaultMessageStore store;
    private final LiveProgress live;
    private final SyncedCopies files;
    private final Path file;
    private final ProgressHistory history = new ProgressHistory();
    private long savedLogEnd;
    private long savedNanos = System.nanoTime();
    private boolean failing;

    ProgressRewind(DefaultMessageStore store, LiveProgress live, SyncedCopies files) {
        this.store = store;
        this.live = live;
        this.files = files;
        file = Path.of(store.getMessageStoreConfig().getStorePathRootDir(), FILE);
    }

    /** To be called when the store has recovered, and before it has a role. */
    synchronized void start() {
        try {
            history.load(file, store.getStoreCheckpoint().getPhysicMsgTimestamp() - MAX_AGE_MS);
        } catch (IOException e) {
            LOG.warn("agent: {} cannot be read, and is replaced: {}", file, e.toString());
        }
        sample();
        saveHistory();
    }

    synchronized void update() {
        if (sample() && Clock.msSince(savedNanos) >= SAVE_PERIOD_MS) {
            saveHistory();
        }
    }

    /** Returns false if the store is closed. */
    private boolean sample() {
        Progress progress = live.read();
        // Read last, and with the write buffer.
        long logEnd = store.getCommitLog().getMappedFileQueue().getMaxWrotePosition();
        if (store.isShutdown()) {
            return false;
        }
        history.add(logEnd, progress);
        return true;
    }

    void truncate(long end, Runnable truncation) {
        if (removesMessage(end)) {
            rewindAround(end, truncation);
        } else {
            truncation.run();
        }
    }

    /** A promotion often truncates half a message, which no position covers. Each message begins with its length. */
    private boolean removesMessage(long end) {
        LogRanges log = new LogRanges(store);
        long from = Math.max(end, log.begin());
        byte[] length = log.read(from, Integer.BYTES);
        return length.length == Integer.BYTES && ByteBuffer.wrap(length).getInt() <= log.end() - from;
    }

    private synchronized void rewindAround(long end, Runnable truncation) {
        sample();
        Progress limit = history.at(end);
        OffsetLimits offsets = OffsetLimits.at(end, live.broker(), store);
        live.forgetBufferedPops();
        rewind(limit, history.after(end), offsets.apply() || offsets.coversPops());
        history.add(end, live.read());
        if (savedLogEnd > end) {
            saveHistory();
        }
        truncation.run();
        // Until now, the log was long enough for the slave to take newer positions from a restarted master.
        rewind(limit, List.of(live.read()), offsets.apply());
    }

    /**
     * @param later what the files may hold
     * @param offsetsAhead whether the file of consumer offsets must be saved in any case
     */
    private void rewind(Progress limit, List<Progress> later, boolean offsetsAhead) {
        Set<Progress.Kind> ahead = EnumSet.noneOf(Progress.Kind.class);
        for (Progress progress : later) {
            progress.rewindsTo(limit).keySet().forEach(key -> ahead.add(key.kind()));
        }
        if (ahead.isEmpty() && !offsetsAhead) {
            return;
        }
        LOG.info(
                "agent: the positions {}{} move back with the truncation of the commit log",
                ahead,
                offsetsAhead ? " and consumer offsets" : "");
        live.read().rewindsTo(limit).forEach(live::move);
        try {
            live.save(ahead, offsetsAhead, files);
        } catch (IOException | UncheckedIOException e) {
            // A failed disk is a reason for a truncation, and must not prevent it.
            LOG.warn("agent: the positions cannot be saved before the truncation; check the disk: {}", e.toString());
        }
    }

    private void saveHistory() {
        savedNanos = System.nanoTime();
        try {
            history.save(file, System.currentTimeMillis());
            savedLogEnd = history.lastLogEnd();
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("agent: {} cannot be written; check the disk: {}", file, e.toString());
            }
            savedLogEnd = Long.MAX_VALUE;
            failing = true;
        }
    }
}
