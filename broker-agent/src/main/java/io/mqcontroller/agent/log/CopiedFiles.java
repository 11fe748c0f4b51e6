package io.mqcontroller.agent.log;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.jspecify.annotations.NullMarked;

/**
 * Treats the commit log files that a slave has copied as its master treats its own. RocketMQ expires a file by its modification time,
 * which is the time of the copy, and only a master unlocks the memory of a full file. For one thread.
 */
@NullMarked
public final class CopiedFiles {

    private static final int MAX_AGES = 256;

    /** Smaller differences are the delay of the replication. */
    private static final long TOLERANCE_MS = 60_000;

    private final DefaultMessageStore store;
    private long datedUntil;
    private long unlockedUntil;

    /** Reports the ages of a master's files. */
    public interface Master {
        /** As {@link CopiedFiles#agesMs}; empty if the master does not report them. Blocks. */
        NavigableMap<Long, Long> fileAgesMs(long from) throws IOException, InterruptedException;
    }

    public CopiedFiles(DefaultMessageStore store) {
        this.store = store;
    }

    /** The ages of some full files by their offsets, from this offset on. Ages do not depend on the difference between two clocks. */
    static NavigableMap<Long, Long> agesMs(DefaultMessageStore store, long from) {
        NavigableMap<Long, Long> ages = new TreeMap<>();
        long nowMs = System.currentTimeMillis();
        for (MappedFile file :
                fullFiles(store, from, Long.MAX_VALUE).stream().limit(MAX_AGES).toList()) {
            long modifiedMs = file.getLastModifiedTimestamp();
            // A file that has just been deleted has no time.
            if (modifiedMs > 0) {
                ages.put(file.getFileFromOffset(), nowMs - modifiedMs);
            }
        }
        return ages;
    }

    /** @param master empty unless this store follows a master whose history it shares */
    public void update(Optional<Master> master) throws IOException, InterruptedException {
        long end = store.getMaxPhyOffset();
        long lastFile = end - end % store.getMessageStoreConfig().getMappedFileSizeCommitLog();
        if (store.getMessageStoreConfig().isWarmMapedFileEnable()) {
            fullFiles(store, unlockedUntil, end).forEach(store::unlockMappedFile);
        }
        unlockedUntil = lastFile;
        datedUntil = Math.min(datedUntil, lastFile);
        List<MappedFile> undated = fullFiles(store, datedUntil, store.getFlushedWhere());
        if (master.isPresent() && !undated.isEmpty()) {
            date(undated, master.get().fileAgesMs(undated.get(0).getFileFromOffset()));
        }
    }

    /** A file that has expired on the master is at least as old as the master's first one. */
    private void date(List<MappedFile> files, NavigableMap<Long, Long> agesMs) throws IOException {
        long nowMs = System.currentTimeMillis();
        for (MappedFile file : files) {
            Map.Entry<Long, Long> age = agesMs.ceilingEntry(file.getFileFromOffset());
            if (age == null) {
                return;
            }
            long modifiedMs = Math.max(1, nowMs - age.getValue());
            if (modifiedMs < file.getLastModifiedTimestamp() - TOLERANCE_MS
                    && !file.getFile().setLastModified(modifiedMs)) {
                throw new IOException(
                        "the modification time of " + file.getFileName() + " cannot be set; check the file's owner");
            }
            datedUntil = file.getFileFromOffset() + file.getFileSize();
        }
    }

    private static List<MappedFile> fullFiles(DefaultMessageStore store, long from, long until) {
        return store.getCommitLog().getMappedFileQueue().getMappedFiles().stream()
                .filter(file -> file.isFull()
                        && file.getFileFromOffset() >= from
                        && file.getFileFromOffset() + file.getFileSize() <= until)
                .toList();
    }
}
