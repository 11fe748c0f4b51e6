package io.mqcontroller.mqctl.upgrade;

import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32;

/**
 * Reads where a broker's log begins and ends from its files, which are named after the offset at which they begin. Read
 * only; a running broker may go on.
 */
public final class CommitLogFolder {
    private static final int MESSAGE = 0xdaa320a7;
    private static final int MESSAGE_WITH_LONG_TOPIC = 0xdaa320ab;
    private static final int REST_OF_FILE = 0xcbd43194;

    /** Of a message, up to the length of its body, with addresses of 4 bytes. */
    private static final int HEAD_BYTES = 88;

    private static final int OFFSET_AT = 28;
    private static final int FLAGS_AT = 36;
    private static final int BORN_HOST_V6 = 1 << 4;
    private static final int STORE_HOST_V6 = 1 << 5;
    private static final int V6_LONGER_BY = 12;

    private final TreeMap<Long, Path> files = new TreeMap<>();

    private CommitLogFolder() {}

    static CommitLogFolder open(List<Path> directories) {
        CommitLogFolder log = new CommitLogFolder();
        for (Path directory : directories) {
            StoreFiles.list(directory, file -> file.getFileName().toString().matches("[0-9]{20}"))
                    .forEach(file ->
                            log.files.put(Long.parseLong(file.getFileName().toString()), file));
        }
        return log;
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    /** Where the first file begins. */
    long start() {
        return files.isEmpty() ? 0 : files.firstKey();
    }

    SortedSet<Long> fileSizes() throws IOException {
        SortedSet<Long> sizes = new TreeSet<>();
        for (Path file : files.values()) {
            sizes.add(Files.size(file));
        }
        return sizes;
    }

    /** Behind the last whole message. Files are made before they are written, so the last ones may be empty. */
    long end() throws IOException {
        for (Map.Entry<Long, Path> file : files.descendingMap().entrySet()) {
            try (FileChannel channel = FileChannel.open(file.getValue(), StandardOpenOption.READ)) {
                long length = writtenOf(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()), file.getKey());
                if (length > 0) {
                    return file.getKey() + length;
                }
            }
        }
        return start();
    }

    private static int writtenOf(ByteBuffer file, long begin) {
        int last = 0;
        int at = 0;
        while (file.limit() - at >= 2 * Integer.BYTES) {
            int size = file.getInt(at);
            int magic = file.getInt(at + Integer.BYTES);
            if (magic == REST_OF_FILE && size == file.limit() - at) {
                return file.limit();
            }
            boolean message = (magic == MESSAGE || magic == MESSAGE_WITH_LONG_TOPIC)
                    && size > HEAD_BYTES
                    && size <= file.limit() - at
                    && file.getLong(at + OFFSET_AT) == begin + at;
            if (!message) {
                break;
            }
            last = at;
            at += size;
        }
        return at > 0 && isWhole(file, last, at) ? at : last;
    }

    /** A slave copies bytes, not messages: of the last one only a part may be there. */
    private static boolean isWhole(ByteBuffer file, int at, int end) {
        int flags = file.getInt(at + FLAGS_AT);
        int bodyAt = at
                + HEAD_BYTES
                + ((flags & BORN_HOST_V6) == 0 ? 0 : V6_LONGER_BY)
                + ((flags & STORE_HOST_V6) == 0 ? 0 : V6_LONGER_BY);
        int bodyLength = bodyAt <= end ? file.getInt(bodyAt - Integer.BYTES) : -1;
        if (bodyLength < 0 || bodyLength > end - bodyAt) {
            return false;
        }
        CRC32 crc = new CRC32();
        crc.update(file.slice(bodyAt, bodyLength));
        return bodyLength == 0 || (int) (crc.getValue() & Integer.MAX_VALUE) == file.getInt(at + 2 * Integer.BYTES);
    }

    /** Whether both hold the same in the last bytes before this offset, as far as both have them in one file. */
    boolean isLike(CommitLogFolder other, long end, int bytes) throws IOException {
        long from = Math.max(Math.max(beginOfFileAt(end - 1), other.beginOfFileAt(end - 1)), end - bytes);
        return Arrays.equals(read(from, (int) (end - from)), other.read(from, (int) (end - from)));
    }

    private long beginOfFileAt(long offset) {
        Long begin = files.floorKey(offset);
        return begin == null ? offset + 1 : begin;
    }

    private byte[] read(long from, int length) throws IOException {
        if (length <= 0) {
            return new byte[0];
        }
        Map.Entry<Long, Path> file = files.floorEntry(from);
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try (FileChannel channel = FileChannel.open(file.getValue(), StandardOpenOption.READ)) {
            while (bytes.hasRemaining() && channel.read(bytes, from - file.getKey() + bytes.position()) >= 0) {
                // until all is there
            }
        }
        return bytes.array();
    }
}
