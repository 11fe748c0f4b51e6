package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.proto.controller.PendingResendFile;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records durably which messages of a saved tail were resent, and which batch is on its way. The file {@code resent} is a bitmap over
 * the tail's offsets, of which one page is in memory.
 */
final class ResendJournal {
    /** Less than the smallest record, so no two share a bit. */
    private static final int BYTES_PER_BIT = 64;

    private static final int PAGE_BYTES = 4096;
    private static final int PAGE_BITS = PAGE_BYTES * Byte.SIZE;

    private final Path bitmap;
    private final Path pending;
    private final long from;
    private long count;
    private long cachedPage = -1;
    private BitSet cached = new BitSet();

    ResendJournal(Path directory, long from) throws IOException {
        bitmap = directory.resolve("resent");
        pending = directory.resolve("pending");
        this.from = from;
        for (long page = 0; page * PAGE_BYTES < bitmap.toFile().length(); page++) {
            count += page(page).cardinality();
        }
    }

    long count() {
        return count;
    }

    boolean contains(LogRecord record) throws IOException {
        long bit = bitOf(record);
        return page(bit / PAGE_BITS).get((int) (bit % PAGE_BITS));
    }

    /** Must precede the sending of the batch. */
    void begin(long masterOffset, List<LogRecord> batch) throws IOException {
        FileSync.replace(
                pending,
                PendingResendFile.newBuilder()
                        .setMasterOffset(masterOffset)
                        .addAllOffsets(batch.stream().map(LogRecord::offset).toList())
                        .build()
                        .toByteArray());
    }

    Optional<PendingResendFile> pending() throws IOException {
        return Files.exists(pending)
                ? Optional.of(PendingResendFile.parseFrom(Files.readAllBytes(pending)))
                : Optional.empty();
    }

    /** Records these messages as resent, and ends the pending batch. */
    void finish(List<LogRecord> done) throws IOException {
        Map<Long, BitSet> pages = new TreeMap<>();
        for (LogRecord record : done) {
            long bit = bitOf(record);
            pages.computeIfAbsent(bit / PAGE_BITS, page -> new BitSet()).set((int) (bit % PAGE_BITS));
        }
        try (RandomAccessFile out = new RandomAccessFile(bitmap.toFile(), "rw")) {
            for (Map.Entry<Long, BitSet> page : pages.entrySet()) {
                BitSet before = page(page.getKey());
                BitSet after = page.getValue();
                after.or(before);
                out.seek(page.getKey() * PAGE_BYTES);
                out.write(after.toByteArray());
                cached = after;
                count += after.cardinality() - before.cardinality();
            }
            out.getFD().sync();
        }
        // The bitmap's name must be durable before the batch is forgotten.
        FileSync.sync(bitmap.getParent());
        Files.deleteIfExists(pending);
    }

    private long bitOf(LogRecord record) {
        return (record.offset() - from) / BYTES_PER_BIT;
    }

    private BitSet page(long page) throws IOException {
        if (page != cachedPage) {
            try (FileChannel in = FileChannel.open(bitmap)) {
                cached = BitSet.valueOf(
                        Channels.newInputStream(in.position(page * PAGE_BYTES)).readNBytes(PAGE_BYTES));
            } catch (NoSuchFileException nothingResent) {
                cached = new BitSet();
            }
            cachedPage = page;
        }
        return cached;
    }
}
