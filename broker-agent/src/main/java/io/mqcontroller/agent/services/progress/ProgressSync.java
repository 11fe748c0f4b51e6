package io.mqcontroller.agent.services.progress;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.log.LogRanges;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.rocketmq.common.ConfigManager;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Delays each save of a service's position until the commit log is synced. The timer, the delay levels, pop revival and the transaction
 * check append a copy of a message, and then move past the original. If a power cut kept the new position but not the copy, the message
 * would never be delivered.
 *
 * <p>A save takes a snapshot, waits for the log, and then writes the snapshot. Even an unsynced write must wait, because the kernel may
 * flush it at any time. This applies to masters and slaves with {@code SYNC_FLUSH}, and to the file of consumer offsets in either mode.
 * {@code ProgressRewind} keeps the same rule across a truncation. For any thread.
 */
@NullMarked
public final class ProgressSync {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** A failed disk must not hold up a role change or a stop. */
    private static final long MAX_WAIT_MS = 10_000;

    private final DefaultMessageStore store;
    private final LongConsumer syncUpTo;
    private volatile boolean inheritedLogSynced;

    /** The flush position at which the last wait gave up. */
    private volatile long stuckAt = -1;

    /** The last sync for the consumer offsets with {@code ASYNC_FLUSH}. Guarded by their table's monitor. */
    private CompletableFuture<Boolean> ownSync = CompletableFuture.completedFuture(true);

    public ProgressSync(DefaultMessageStore store) {
        this(store, end -> new LogRanges(store).sync(store.getFlushedWhere(), end));
    }

    /** @param syncUpTo returns when the log is on the disk up to this log position */
    public ProgressSync(DefaultMessageStore store, LongConsumer syncUpTo) {
        this.syncUpTo = syncUpTo;
        this.store = store;
    }

    /** Passes on an encoded table. RocketMQ holds a table's monitor only to persist it, and keeps the old file if it gets null. */
    public @Nullable String beforePersist(ConfigManager table, String encoded) {
        return !Thread.holdsLock(table) || awaitLog() ? encoded : null;
    }

    /**
     * Does the same for the consumer offsets, also with {@code ASYNC_FLUSH}. That mode risks the last messages in a power cut, but an
     * offset that outlives its pop's checkpoint would lose a message of any age.
     */
    @Nullable
    String beforeOffsetsPersist(ConfigManager table, String encoded) {
        if (store.isSyncDiskFlush() || !Thread.holdsLock(table)) {
            return beforePersist(table, encoded);
        }
        return syncLog() ? encoded : null;
    }

    /** RocketMQ's thread leaves a few pages unsynced for 10 s. Another thread syncs them, because a hung disk must not block this one. */
    private boolean syncLog() {
        long end = store.getCommitLog().getMappedFileQueue().getMaxWrotePosition();
        if (store.isShutdown() || (inheritedLogSynced && store.getFlushedWhere() >= end)) {
            return store.getFlushedWhere() >= end;
        }
        if (!ownSync.isDone()) {
            return false;
        }
        ownSync = CompletableFuture.supplyAsync(() -> syncUntil(end), JobKind.SYNC_LOG);
        try {
            return ownSync.get(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "agent: the commit log was not synced, so offsets are not saved; check its disk: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private boolean syncUntil(long end) {
        LogRanges log = new LogRanges(store);
        // RocketMQ empties its write buffer every 200 ms.
        BooleanSupplier written = () -> log.end()
                >= Math.min(end, store.getCommitLog().getMappedFileQueue().getMaxWrotePosition());
        Wait.until(() -> written.getAsBoolean() || store.isShutdown(), Wait.UNLIMITED);
        if (!written.getAsBoolean()) {
            return false;
        }
        syncUpTo.accept(end);
        return syncInheritedLog();
    }

    /**
     * Returns whether progress that was captured before this call may be stored. Leaves the sync to RocketMQ's thread, because Linux
     * reports a write error to only one caller.
     */
    public boolean awaitLog() {
        if (!store.isSyncDiskFlush()) {
            return true;
        }
        if (!syncInheritedLog()) {
            return false;
        }
        MappedFileQueue log = store.getCommitLog().getMappedFileQueue();
        // This end includes the write buffer. A truncation may lower it.
        long end = log.getMaxWrotePosition();
        BooleanSupplier synced = () -> log.getFlushedWhere() >= Math.min(end, log.getMaxWrotePosition());
        boolean decided = Wait.until(
                () -> {
                    if (synced.getAsBoolean() || log.getFlushedWhere() == stuckAt || store.isShutdown()) {
                        return true;
                    }
                    store.getCommitLog().getFlushManager().wakeUpFlush();
                    return false;
                },
                MAX_WAIT_MS);
        if (!decided && !Thread.currentThread().isInterrupted()) {
            stuckAt = log.getFlushedWhere();
            LOG.warn(
                    "agent: the commit log was not synced within {} ms, so offsets and timer progress are not saved; check its disk",
                    MAX_WAIT_MS);
        }
        return synced.getAsBoolean();
    }

    /** RocketMQ takes all that it finds at its start for synced, but a killed process leaves its last writes in memory. */
    private boolean syncInheritedLog() {
        if (!inheritedLogSynced) {
            LogRanges log = new LogRanges(store);
            try {
                log.sync(log.surelySyncedUntil() - log.fileSize(), log.end());
                inheritedLogSynced = true;
            } catch (UncheckedIOException e) {
                LOG.warn("agent: the commit log cannot be synced; check its disk: {}", e.getMessage());
            }
        }
        return inheritedLogSynced;
    }
}
