package io.mqcontroller.agent.store;

import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Reads the files of a commit log or a consume queue, which are named after their first offsets. */
@NullMarked
public record Segments(NavigableMap<Long, Path> files) {
    public static Segments in(List<Path> directories) {
        NavigableMap<Long, Path> files = new TreeMap<>();
        for (Path directory : directories) {
            for (Path file : StoreFiles.list(directory, StoreFiles::isSegment)) {
                files.put(Long.parseUnsignedLong(file.getFileName().toString()), file);
            }
        }
        return new Segments(files);
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    long begin() {
        return isEmpty() ? 0 : files.firstKey();
    }

    /** The end of the last file, whether or not it is full. */
    long end() {
        return isEmpty() ? 0 : endOf(files.lastEntry());
    }

    OptionalLong firstGap() {
        long end = end();
        return files.entrySet().stream()
                .mapToLong(Segments::endOf)
                .filter(next -> next < end && !files.containsKey(next))
                .findFirst();
    }

    boolean hasMessages() throws IOException {
        for (long offset : files.keySet()) {
            if (hasMessageAt(offset)) {
                return true;
            }
        }
        return false;
    }

    /** Each message begins with its length, and a new file is full of zeros. */
    public boolean hasMessageAt(long offset) throws IOException {
        return read(offset, Integer.BYTES).getInt() != 0;
    }

    /** Bytes that no file holds read as zeros. */
    ByteBuffer read(long offset, int length) throws IOException {
        Map.Entry<Long, Path> file = files.floorEntry(offset);
        return file == null || offset >= endOf(file)
                ? ByteBuffer.allocate(length)
                : read(file.getValue(), offset - file.getKey(), length);
    }

    static ByteBuffer read(Path file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try (FileChannel channel = FileChannel.open(file)) {
            channel.read(bytes, position);
        } catch (NoSuchFileException absent) {
            // Files expire during the check of a store whose broker runs.
        } catch (IOException e) {
            throw new IOException(file + " cannot be read", e);
        }
        return bytes.clear();
    }

    private static long endOf(Map.Entry<Long, Path> file) {
        return file.getKey() + file.getValue().toFile().length();
    }
}
