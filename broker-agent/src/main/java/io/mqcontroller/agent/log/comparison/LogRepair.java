package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.log.comparison.MessageValidator.Check;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.log.comparison.decide.RepairDecision;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Repairs a range of this broker's log that differs from the master's: decides which of the two is damaged, and copies
 * the range again.
 */
final class LogRepair {
    private static final int PART_BYTES = 1 << 20;

    private final LogCopy own;
    private final LogFiles files;
    private final KnownChecksums known;
    private final Backup backup;

    /** Saves a range of this broker's log durably. */
    @FunctionalInterface
    interface Backup {
        void save(ByteRange range) throws IOException;
    }

    LogRepair(LogCopy own, LogFiles files, KnownChecksums known, Backup backup) {
        this.own = own;
        this.files = files;
        this.known = known;
        this.backup = backup;
    }

    RepairDecision judge(ByteRange range, LogCopy master) throws IOException, InterruptedException {
        if (fileMissingAt(range).isPresent()) {
            // Whether the master's file is whole is seen when it is copied.
            return RepairDecision.COPY_FROM_MASTER;
        }
        Check mine = new MessageValidator(own, files.fileSize()).check(range);
        Check masters = new MessageValidator(master, files.fileSize()).check(range);
        // An unchanged log proves something only if both hold the same messages: the master's may have been cut and
        // written anew.
        boolean sameMessages = mine.whole() && masters.whole() && mine.layout() == masters.layout();
        return sameMessages && (masters.zeros() > mine.zeros() || isUnchanged(range))
                ? RepairDecision.MASTER_IS_DAMAGED
                : RepairDecision.of(mine.whole(), masters.whole(), sameMessages);
    }

    /** Whether this broker's log has not changed there since it was equal to another replica's. */
    boolean isUnchanged(ByteRange range) throws IOException, InterruptedException {
        for (long from = range.from(); from < range.to(); from += PART_BYTES) {
            ByteRange part = new ByteRange(from, Math.min(range.to(), from + PART_BYTES));
            Optional<List<Integer>> before = known.of(part);
            if (before.isEmpty()
                    || !before.get()
                            .equals(own.checksums(
                                    from, LogDiff.BLOCK_BYTES, before.get().size()))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Copies the range again from the first of these logs whose messages there are whole; false: there is no such log.
     */
    boolean copyAgain(ByteRange range, List<LogCopy> sources) throws IOException, InterruptedException {
        Optional<ByteRange> missing = fileMissingAt(range);
        for (LogCopy source : sources) {
            if (missing.isPresent() ? addFile(missing.get(), source) : overwrite(range, source)) {
                return true;
            }
        }
        return false;
    }

    private Optional<ByteRange> fileMissingAt(ByteRange range) {
        return files.missing().stream()
                .filter(file -> !file.and(range).isEmpty())
                .findFirst();
    }

    private boolean overwrite(ByteRange range, LogCopy source) throws IOException, InterruptedException {
        if (!new MessageValidator(source, files.fileSize()).check(range).whole()) {
            return false;
        }
        // No checksum covers the topic or the properties of a message, so these bytes may be the correct ones.
        backup.save(range);
        for (long offset = range.from(); offset < range.to(); offset += PART_BYTES) {
            int length = (int) Math.min(PART_BYTES, range.to() - offset);
            byte[] bytes = source.read(offset, length);
            if (bytes.length < length) {
                return false;
            }
            files.overwrite(offset, bytes);
        }
        return true;
    }

    /** Puts the file together beside the log, and adds it when it is whole. */
    private boolean addFile(ByteRange file, LogCopy source) throws IOException, InterruptedException {
        Path place = files.placeForNew(file);
        try {
            if (!isFetched(file, source, place)) {
                return false;
            }
            files.add(file, place);
            return true;
        } finally {
            Files.deleteIfExists(place);
        }
    }

    private boolean isFetched(ByteRange file, LogCopy source, Path place) throws IOException, InterruptedException {
        try (RandomAccessFile made = new RandomAccessFile(place.toFile(), "rw")) {
            for (long offset = file.from(); offset < file.to(); offset += PART_BYTES) {
                int length = (int) Math.min(PART_BYTES, file.to() - offset);
                byte[] bytes = source.read(offset, length);
                if (bytes.length < length) {
                    return false;
                }
                made.write(bytes);
            }
            made.getFD().sync();
            return new MessageValidator(new MadeFile(made, file), files.fileSize())
                    .check(file)
                    .whole();
        }
    }

    /** A file that is being made, and will be one of the log's. */
    private record MadeFile(RandomAccessFile file, ByteRange range) implements LogCopy {
        @Override
        public long begin() {
            return range.from();
        }

        @Override
        public byte[] read(long from, int length) throws IOException {
            byte[] bytes = new byte[(int) Math.max(0, Math.min(length, range.to() - from))];
            file.seek(from - range.from());
            file.readFully(bytes);
            return bytes;
        }

        @Override
        public List<Integer> checksums(long from, int blockBytes, int blocks) {
            throw new UnsupportedOperationException("only its messages are read");
        }
    }
}
