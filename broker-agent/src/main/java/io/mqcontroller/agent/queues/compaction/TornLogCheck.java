package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.log.MessageBytes;
import io.mqcontroller.agent.log.MessageHeader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the first hole in a closed compaction log. Each file of the log has an index file of the same name, and a power cut can tear
 * either, also if later files are intact. RocketMQ would deliver zeros, skip messages, or not start.
 *
 * <p>The check reads the last message of each file, and all messages shortly before the end of the log or before a hole.
 */
@NullMarked
final class TornLogCheck {
    /** RocketMQ syncs every second, except for the last pages of a file. */
    private static final long UNSYNCED_BYTES = 16 << 20;

    private static final int ENTRY_BYTES = BatchConsumeQueue.CQ_STORE_UNIT_SIZE;

    private final Path log;
    private final Path index;
    private long bytesToCheck;

    /** The intact part of a log: all files before this one, and so many bytes of this file and of its index file. */
    record Hole(String file, long logBytes, long indexBytes) {}

    /** Names a message by its position in the whole log. The size is 0 if the entry is missing or torn. */
    private record Entry(long position, int size) {}

    private TornLogCheck(Path log, Path index, long bytesToCheck) {
        this.log = log;
        this.index = index;
        this.bytesToCheck = bytesToCheck;
    }

    /** Takes the two directories, which need not exist. */
    static Optional<Hole> firstHole(Path log, Path index) throws IOException {
        return new TornLogCheck(log, index, UNSYNCED_BYTES).firstHole();
    }

    /** Reads all messages. */
    static Optional<Hole> firstHoleAnywhere(Path log, Path index) throws IOException {
        return new TornLogCheck(log, index, Long.MAX_VALUE).firstHole();
    }

    private Optional<Hole> firstHole() throws IOException {
        List<String> files = fileNames(log, index);
        Optional<Hole> first = Optional.empty();
        for (int i = files.size() - 1; i >= 0; i--) {
            Optional<Hole> hole = firstHoleIn(files.get(i), i == files.size() - 1);
            first = hole.isPresent() ? hole : first;
        }
        return first;
    }

    /** Oldest first. */
    static List<String> fileNames(Path... directories) {
        return Stream.of(directories)
                .flatMap(directory -> Stream.ofNullable(directory.toFile().list()))
                .flatMap(Stream::of)
                .filter(name -> name.matches("\\d{20}"))
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<Hole> firstHoleIn(String name, boolean isLast) throws IOException {
        if (!Files.exists(log.resolve(name)) || !Files.exists(index.resolve(name))) {
            return found(new Hole(name, 0, 0));
        }
        long base = Long.parseLong(name);
        try (RandomAccessFile messages = new RandomAccessFile(log.resolve(name).toFile(), "r");
                RandomAccessFile entries =
                        new RandomAccessFile(index.resolve(name).toFile(), "r")) {
            long count = countEntries(entries);
            Hole atEnd = holeAt(count, entries, name);
            MessageHeader next =
                    new MessageHeader(ByteBuffer.wrap(read(messages, atEnd.logBytes(), MessageHeader.BYTES)));
            // A short index of the last file only leaves the log short, which the comparison with its queue finds.
            boolean lacksEntries = isLast ? count == 0 : next.isMessageAt(base + atEnd.logBytes());
            Optional<Hole> first = lacksEntries ? found(atEnd) : Optional.empty();
            for (long number = count - 1; number >= 0 && (bytesToCheck > 0 || number == count - 1); number--) {
                Entry entry = readEntry(entries, number);
                bytesToCheck -= entry.size();
                if (isTorn(read(messages, entry.position() - base, entry.size()), entry)) {
                    first = found(holeAt(number, entries, name));
                }
            }
            return first;
        }
    }

    /** Whatever tore this place may have reached further back. */
    private Optional<Hole> found(Hole hole) {
        bytesToCheck = Math.max(bytesToCheck, UNSYNCED_BYTES);
        return Optional.of(hole);
    }

    private static Hole holeAt(long number, RandomAccessFile entries, String name) throws IOException {
        if (number == 0) {
            return new Hole(name, 0, 0);
        }
        Entry previous = readEntry(entries, number - 1);
        return new Hole(name, previous.position() + previous.size() - Long.parseLong(name), number * ENTRY_BYTES);
    }

    /** With a hole among the entries, the count may end there. */
    private static long countEntries(RandomAccessFile entries) throws IOException {
        long low = 0;
        long high = entries.length() / ENTRY_BYTES;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (readEntry(entries, middle).size() > 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static Entry readEntry(RandomAccessFile entries, long number) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(read(entries, number * ENTRY_BYTES, ENTRY_BYTES));
        boolean hasMessages = bytes.getShort(BatchConsumeQueue.MSG_BATCH_SIZE_INDEX) > 0;
        return new Entry(bytes.getLong(), hasMessages ? Math.max(0, bytes.getInt()) : 0);
    }

    /** Every message has a key, so zeros at its end are never its own. */
    private static boolean isTorn(byte[] message, Entry entry) {
        MessageHeader header = new MessageHeader(ByteBuffer.wrap(message));
        return !header.isMessageAt(entry.position())
                || header.size() != entry.size()
                || new MessageBytes(message).isTorn(entry.position(), true);
    }

    /** Returns nothing for a range that is not within the file. */
    private static byte[] read(RandomAccessFile file, long from, int length) throws IOException {
        if (from < 0 || from + length > file.length()) {
            return new byte[0];
        }
        byte[] bytes = new byte[length];
        file.seek(from);
        file.readFully(bytes);
        return bytes;
    }
}
