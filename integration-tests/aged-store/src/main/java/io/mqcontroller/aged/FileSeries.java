package io.mqcontroller.aged;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Appends records to a series of sparse files of one size, each named after its first offset, as RocketMQ does. */
@NullMarked
final class FileSeries implements Closeable {

    private static final int PAGE_BYTES = 4096;

    private final Path directory;
    private final int fileBytes;
    private final byte[] buffer = new byte[1 << 18];
    private long bufferOffset;
    private int buffered;

    FileSeries(Path directory, int fileBytes, long firstOffset) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.fileBytes = fileBytes;
        bufferOffset = firstOffset;
    }

    /** Writes a checkpoint of RocketMQ, which is one page. */
    static void writeLongs(Path file, long... values) throws IOException {
        ByteBuffer page = ByteBuffer.allocate(PAGE_BYTES);
        page.asLongBuffer().put(values);
        Files.createDirectories(file.getParent());
        Files.write(file, page.array());
    }

    long offset() {
        return bufferOffset + buffered;
    }

    int remainingInFile() {
        return fileBytes - (int) (offset() % fileBytes);
    }

    /** Returns the zeroed space of the next record, to be filled before the next call. It must fit into the current file. */
    ByteBuffer append(int bytes) throws IOException {
        if (buffered + bytes > buffer.length || remainingInFile() == fileBytes) {
            flush();
        }
        buffered += bytes;
        return ByteBuffer.wrap(buffer, buffered - bytes, bytes);
    }

    private void flush() throws IOException {
        if (buffered == 0) {
            return;
        }
        long inFile = bufferOffset % fileBytes;
        try (RandomAccessFile file = new RandomAccessFile(
                directory.resolve("%020d".formatted(bufferOffset - inFile)).toFile(), "rw")) {
            file.setLength(fileBytes);
            file.seek(inFile);
            file.write(buffer, 0, buffered);
        }
        Arrays.fill(buffer, 0, buffered, (byte) 0);
        bufferOffset += buffered;
        buffered = 0;
    }

    @Override
    public void close() throws IOException {
        flush();
    }
}
