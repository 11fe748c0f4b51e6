package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.log.LogRecord;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the intact records of a saved tail in order, and skips corrupt bytes. Each file is named after its first offset. */
final class TailReader {
    private static final int END_OF_FILE_MAGIC = 0xcbd43194;
    private static final int BUFFER_BYTES = 1 << 20;

    private final NavigableMap<Long, Path> files = new TreeMap<>();
    private final long end;
    private long offset;
    private long unreadableBytes;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long bufferOffset;

    TailReader(Path directory, long from, long end) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            all.filter(file -> file.getFileName().toString().matches("00\\d{18}"))
                    .forEach(file -> files.put(Long.parseLong(file.getFileName().toString()), file));
        }
        this.end = end;
        offset = files.isEmpty() ? end : Math.max(from, files.firstKey());
    }

    /** Null after the last record. */
    LogRecord next() throws IOException {
        long countedUntil = offset;
        while (offset < end) {
            int index = fill(LogRecord.HEADER_BYTES);
            if (isEndOfFile(index)) {
                offset = Objects.requireNonNullElse(files.higherKey(offset), end);
                countedUntil = offset;
                continue;
            }
            boolean zero = buffer.get(index) == 0;
            Optional<LogRecord> record = recordAt(index);
            if (record.isPresent()) {
                unreadableBytes += offset - countedUntil;
                offset = record.get().end();
                return record.get();
            }
            offset++;
            // Zeros count only if something follows them: a linked file has its full length.
            if (!zero) {
                unreadableBytes += offset - countedUntil;
                countedUntil = offset;
            }
        }
        return null;
    }

    /** The bytes that were skipped so far. */
    long unreadableBytes() {
        return unreadableBytes;
    }

    private boolean isEndOfFile(int index) {
        int left = buffer.limit() - index;
        if (left < Long.BYTES || buffer.getInt(index + Integer.BYTES) != END_OF_FILE_MAGIC) {
            return left == 0;
        }
        Long nextFile = files.higherKey(offset);
        return nextFile == null || nextFile == offset + buffer.getInt(index);
    }

    private Optional<LogRecord> recordAt(int index) throws IOException {
        int size = LogRecord.sizeAt(buffer, index, offset);
        if (size == 0) {
            return Optional.empty();
        }
        int start = fill(size);
        return LogRecord.parse(Arrays.copyOfRange(buffer.array(), start, Math.min(buffer.limit(), start + size)));
    }

    /** Buffers this many bytes from the current offset on, or the rest of its file, and returns the index of the first. */
    private int fill(int bytes) throws IOException {
        if (offset + bytes > bufferOffset + buffer.limit()) {
            Map.Entry<Long, Path> file = files.floorEntry(offset);
            try (RandomAccessFile in = new RandomAccessFile(file.getValue().toFile(), "r")) {
                long position = offset - file.getKey();
                byte[] read =
                        new byte[(int) Math.min(Math.max(bytes, BUFFER_BYTES), Math.max(0, in.length() - position))];
                in.seek(position);
                in.readFully(read);
                buffer = ByteBuffer.wrap(read);
                bufferOffset = offset;
            }
        }
        return (int) (offset - bufferOffset);
    }
}
