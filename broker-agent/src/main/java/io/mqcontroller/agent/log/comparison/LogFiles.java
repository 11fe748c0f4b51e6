package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.DefaultMappedFile;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Writes to the files of this broker's commit log, to repair damaged parts while RocketMQ reads them. RocketMQ has them
 * mapped into its memory, and sees at once what is written to a file. Times of modification stay, for RocketMQ deletes
 * old files by them.
 */
final class LogFiles {
    /** RocketMQ takes every file beside those of the log for one of them, and skips folders. */
    private static final String FOLDER_FOR_NEW = "mqagent-repair";

    private final MappedFileQueue queue;
    private final int fileSize;
    private final LongSupplier confirmed;

    /** @param confirmed the offset up to which RocketMQ writes nothing any more */
    LogFiles(MappedFileQueue queue, int fileSize, LongSupplier confirmed) {
        this.queue = queue;
        this.fileSize = fileSize;
        this.confirmed = confirmed;
    }

    static LogFiles of(DefaultMessageStore store) {
        return new LogFiles(
                store.getCommitLog().getMappedFileQueue(),
                store.getMessageStoreConfig().getMappedFileSizeCommitLog(),
                () -> Math.min(store.getConfirmOffset(), store.getMaxPhyOffset()));
    }

    long fileSize() {
        return fileSize;
    }

    /** The range from {@code begin} on that does not change any more, neither here nor in the master's log. */
    ByteRange confirmedFrom(long begin) {
        return new ByteRange(begin, Math.max(begin, confirmed.getAsLong()));
    }

    /** Whether the log before this offset, as far as there is one, does not change any more. */
    boolean isConfirmed(long offset) {
        return confirmed.getAsLong() >= Math.min(offset, queue.getMaxOffset());
    }

    /** The ranges of files that are missing between others. */
    List<ByteRange> missing() {
        List<ByteRange> missing = new ArrayList<>();
        long expected = -1;
        for (MappedFile file : mapped()) {
            for (long begin = expected; expected >= 0 && begin < file.getFileFromOffset(); begin += fileSize) {
                missing.add(new ByteRange(begin, begin + fileSize));
            }
            expected = file.getFileFromOffset() + fileSize;
        }
        return missing;
    }

    /** Overwrites bytes within one file. */
    void overwrite(long offset, byte[] bytes) throws IOException {
        MappedFile mapped = queue.findMappedFileByOffset(offset);
        if (mapped == null) {
            throw new IOException("the file of the log with offset " + offset + " is gone");
        }
        File file = new File(mapped.getFileName());
        long modifiedMs = file.lastModified();
        try (RandomAccessFile out = new RandomAccessFile(file, "rw")) {
            out.seek(offset - mapped.getFileFromOffset());
            out.write(bytes);
            out.getFD().sync();
        }
        keepTime(file, modifiedMs);
    }

    /** A path at which a missing file can be put together before it is added. */
    Path placeForNew(ByteRange file) throws IOException {
        Path folder =
                Files.createDirectories(Path.of(mapped().get(0).getFileName()).resolveSibling(FOLDER_FOR_NEW));
        return folder.resolve(UtilAll.offset2FileName(file.from()));
    }

    /** Adds a missing file between the others, whole and synced. */
    void add(ByteRange range, Path whole) throws IOException {
        MappedFile next = mapped().stream()
                .filter(file -> file.getFileFromOffset() > range.from())
                .findFirst()
                .orElseThrow(() -> new IOException("the log ends before the missing file " + whole.getFileName()));
        Path place = Path.of(next.getFileName()).resolveSibling(whole.getFileName());
        Files.move(whole, place, StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(whole.getParent());
        keepTime(place.toFile(), next.getLastModifiedTimestamp());
        MappedFile added = new DefaultMappedFile(place.toString(), fileSize);
        added.setWrotePosition(fileSize);
        added.setCommittedPosition(fileSize);
        added.setFlushedPosition(fileSize);
        insert(added);
    }

    /**
     * Inserts the file into RocketMQ's list. RocketMQ may be deleting the oldest file at the same time, which moves all
     * others.
     */
    private void insert(MappedFile added) {
        do {
            mapped().remove(added);
            int before = (int) mapped().stream()
                    .filter(file -> file.getFileFromOffset() < added.getFileFromOffset())
                    .count();
            mapped().add(Math.min(before, mapped().size()), added);
        } while (!isInOrder());
    }

    private boolean isInOrder() {
        long last = -1;
        for (MappedFile file : mapped()) {
            if (file.getFileFromOffset() <= last) {
                return false;
            }
            last = file.getFileFromOffset();
        }
        return true;
    }

    private static void keepTime(File file, long modifiedMs) throws IOException {
        if (!file.setLastModified(modifiedMs)) {
            throw new IOException("the modification time of " + file + " cannot be set");
        }
    }

    /** RocketMQ's own list, which may be changed while it is read. */
    private List<MappedFile> mapped() {
        return queue.getMappedFiles();
    }
}
