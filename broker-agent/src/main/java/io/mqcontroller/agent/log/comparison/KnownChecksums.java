package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.common.UtilAll;

/**
 * Remembers the checksums of blocks that were equal in both logs, a thousandth of the log in size. If the logs differ
 * there later, they tell which one has changed; RocketMQ's own checksums cover only the bodies of messages.
 *
 * <p>What is lost or was never written counts as not known.
 */
final class KnownChecksums {
    private static final int UNKNOWN = 0;

    private final Path folder;
    private final long fileSize;

    KnownChecksums(Path folder, long fileSize) {
        this.folder = folder;
        this.fileSize = fileSize;
    }

    /** @param from where a whole block begins; all blocks are in one file */
    void remember(long from, List<Integer> checksums) throws IOException {
        // For an existing directory, the JDK would throw and catch an exception.
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        ByteBuffer bytes = ByteBuffer.allocate(checksums.size() * Integer.BYTES);
        checksums.forEach(bytes::putInt);
        try (RandomAccessFile file = new RandomAccessFile(fileOf(from), "rw")) {
            file.seek(positionOf(from));
            file.write(bytes.array());
        }
    }

    /** The checksums of all blocks of a range in one file; empty if any of them is not known. */
    Optional<List<Integer>> of(ByteRange range) throws IOException {
        int blocks = (int) (range.length() / LogDiff.BLOCK_BYTES);
        File known = fileOf(range.from());
        boolean whole = range.length() % LogDiff.BLOCK_BYTES == 0 && isBlock(range.from());
        if (!whole || !known.exists()) {
            return Optional.empty();
        }
        byte[] bytes = new byte[blocks * Integer.BYTES];
        try (RandomAccessFile file = new RandomAccessFile(known, "r")) {
            if (file.length() < positionOf(range.from()) + bytes.length) {
                return Optional.empty();
            }
            file.seek(positionOf(range.from()));
            file.readFully(bytes);
        }
        List<Integer> checksums = new ArrayList<>();
        for (int i = 0; i < blocks; i++) {
            checksums.add(ByteBuffer.wrap(bytes).getInt(i * Integer.BYTES));
        }
        return checksums.contains(UNKNOWN) ? Optional.empty() : Optional.of(checksums);
    }

    /** Forgets the checksums of files that the log no longer has. */
    void forgetBefore(long begin) {
        File[] files = folder.toFile().listFiles((at, name) -> name.compareTo(UtilAll.offset2FileName(begin)) < 0);
        for (File old : files == null ? new File[0] : files) {
            old.delete();
        }
    }

    /** Whether a whole block can begin there. */
    boolean isBlock(long offset) {
        return offset % fileSize % LogDiff.BLOCK_BYTES == 0;
    }

    private long positionOf(long offset) {
        return offset % fileSize / LogDiff.BLOCK_BYTES * Integer.BYTES;
    }

    private File fileOf(long offset) {
        return folder.resolve(UtilAll.offset2FileName(offset / fileSize * fileSize))
                .toFile();
    }
}
