package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.DispatcherLoop;
import io.mqcontroller.agent.compat.DispatcherStop;
import io.mqcontroller.agent.compat.DroppedFiles;
import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.log.LogEraser;
import io.mqcontroller.agent.log.LogResidue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.rocksdb.RocksDBException;

/**
 * Cuts a store's log, and the queues that are built from it. RocketMQ replaces the thread that builds them: the old one is
 * {@linkplain DispatcherStop ended} before, and the new one is told where to go on.
 */
public final class StoreTruncation {
    private StoreTruncation() {}

    /**
     * Leaves nothing behind this offset, be it the end of the log already. Nothing may be written meanwhile.
     *
     * @param end where a message begins, or the log ends
     */
    public static void cut(DefaultMessageStore store, long end) {
        ((ConfirmedHaService) store.getHaService()).states().truncate(end, () -> truncate(store, end));
    }

    private static void truncate(DefaultMessageStore store, long end) {
        try {
            LogResidue residue = ((ConfirmedHaService) store.getHaService()).residue();
            if (end < store.getMaxPhyOffset()) {
                residue.beforeTruncation();
                shorten(store, end);
            }
            residue.erase();
            if (end == 0) {
                removeEmptyFile(store);
                removePreallocatedFiles(store);
            }
        } catch (IOException | RocksDBException e) {
            throw new IllegalStateException("the commit log could not be truncated at " + end + ": " + e, e);
        }
    }

    /** RocketMQ would append to it, wherever the master's log begins. */
    private static void removeEmptyFile(DefaultMessageStore store) throws IOException {
        MappedFileQueue files = store.getCommitLog().getMappedFileQueue();
        if (files.getLastMappedFile() == null) {
            return;
        }
        // The dispatcher would take a file that is being deleted for an expired one, and skip all messages of its
        // successor.
        DispatcherStop.awaitEnd(store);
        try {
            DroppedFiles dropped = DroppedFiles.watch(List.of(files));
            while (files.getLastMappedFile() != null) {
                files.deleteLastMappedFile();
            }
            dropped.delete();
        } finally {
            DispatcherLoop.takeOver(store);
        }
    }

    /** The master's log may begin behind them. The recovery after a crash would then take such a file for the end of the log. */
    private static void removePreallocatedFiles(DefaultMessageStore store) throws IOException {
        int fileBytes = store.getMessageStoreConfig().getMappedFileSizeCommitLog();
        for (String path : StoreInternals.preallocatedFiles(store)) {
            // Claimed first, or RocketMQ could later append to the deleted file.
            // The second path is the file to create next; repeating the first one requests none.
            MappedFile file = store.getAllocateMappedFileService().putRequestAndReturnMappedFile(path, path, fileBytes);
            if (file == null || !file.destroy(0)) {
                throw new IOException("the unused file " + path + " cannot be deleted; check the disk");
            }
        }
    }

    /** Erases what was cut off queues. Nothing may get into them meanwhile. */
    static void eraseBehindQueues(DefaultMessageStore store) throws IOException {
        eraseBehind(new QueueStorage(store).files());
    }

    private static void eraseBehind(List<MappedFileQueue> queues) throws IOException {
        for (MappedFileQueue files : queues) {
            LogEraser.eraseBehindQueue(files);
        }
    }

    private static void shorten(DefaultMessageStore store, long end) throws IOException, RocksDBException {
        long reached = store.getReputFromOffset();
        long confirmed = store.getConfirmOffset();
        DispatcherStop.atOnce(store);
        try {
            // After the cut RocketMQ reads messages from the confirm offset on. If that lies within one, as batches end
            // anywhere, it fails before it has started the new thread.
            store.setConfirmOffset(end);
            List<MappedFileQueue> queues = new QueueStorage(store).filesReachingPast(end);
            List<MappedFileQueue> files = new ArrayList<>(queues);
            files.add(store.getCommitLog().getMappedFileQueue());
            DroppedFiles dropped = DroppedFiles.watch(files);
            store.truncateDirtyFiles(end);
            dropped.delete();
            DispatcherLoop.takeOver(store);
            eraseBehind(queues);
        } finally {
            store.setConfirmOffset(Math.min(confirmed, end));
            StoreInternals.dispatchFrom(store, Math.min(reached, end));
            DispatcherLoop.announceAppend(store);
        }
    }
}
