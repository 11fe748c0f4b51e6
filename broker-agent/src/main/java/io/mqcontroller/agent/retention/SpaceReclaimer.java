package io.mqcontroller.agent.retention;

import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.services.progress.Pending;
import java.util.Optional;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Deletes the oldest expired files while a disk is short of space, also those that are kept for unconsumed or overdue messages. RocketMQ's
 * cleaner would be too late for that: it begins a minute after the start, runs every 10 s, and rejects sends before it deletes anything.
 *
 * <p>For the thread of that cleaner. Each of the two deletes whichever file is first, so together they could delete one too many.
 */
final class SpaceReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** The thread has other work too. */
    private static final int MAX_FILES_PER_ROUND = 10;

    private final DefaultMessageStore store;
    private final RetentionHold hold;
    private final DiskSpace disks;
    private final DeletionPace pace;
    private volatile long deletedUntil;

    SpaceReclaimer(DefaultMessageStore store, RetentionHold hold, DiskSpace disks) {
        this.store = store;
        this.hold = hold;
        this.disks = disks;
        pace = new DeletionPace(store.getMessageStoreConfig().getMappedFileSizeCommitLog());
    }

    /** The end of the last file that was deleted here. For any thread. */
    long deletedUntil() {
        return deletedUntil;
    }

    void reclaim() {
        for (int deleted = 0; deleted < MAX_FILES_PER_ROUND && !store.isShutdown(); deleted++) {
            Optional<MappedFile> first = hold.expiredFrom(0, System.currentTimeMillis())
                    .findFirst()
                    .filter(file -> RetentionHold.endOf(file) <= hold.firmFrom());
            if (first.isEmpty()
                    || !pace.needsDeletion(disks.excess(), store.getMaxPhyOffset(), Clock.monotonicMs())
                    || !delete(first.get())) {
                return;
            }
            pace.onDeletion(store.getMaxPhyOffset(), Clock.monotonicMs());
        }
    }

    /** Fails while the file is being read. It takes no new readers from then on. */
    private boolean delete(MappedFile first) {
        MessageStoreConfig config = store.getMessageStoreConfig();
        Pending kept = hold.oldest();
        deletedUntil = RetentionHold.endOf(first);
        long retentionMs = AgentStoreConfig.retentionOf(store).toMillis();
        int patienceMs = config.getDestroyMapedFileIntervalForcibly();
        if (store.getCommitLog().deleteExpiredFile(retentionMs, 0, patienceMs, false, 1) == 0) {
            return false;
        }
        if (store.getHaService() instanceof AutoSwitchHAService replication) {
            replication.truncateEpochFilePrefix(store.getMinPhyOffset() - 1);
        }
        if (kept.logPosition() < deletedUntil) {
            LOG.warn(
                    "agent: the expired file {} was deleted, because the disk is short of space; it was kept for {}",
                    first.getFileName(),
                    kept.cause());
        }
        return true;
    }
}
