package io.mqcontroller.agent.store;

import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Compares a few entries of a store's consume queues with a commit log, to tell whether the queues were built from that log. */
@NullMarked
final class QueueSamples {
    private static final int MAX_QUEUES = 64;
    private static final int ENTRY_BYTES = 20;

    private static final int QUEUE_ID_POSITION = 12;
    private static final int QUEUE_OFFSET_POSITION = 20;
    private static final int LOG_OFFSET_POSITION = 28;
    private static final int STORE_TIME_POSITION = 56;
    private static final int MIN_MESSAGE_BYTES = 88;

    /** The topic and the properties end a message, and each has a length of at most two bytes. */
    private static final int MAX_TRAILER_BYTES = 1 << 16;

    enum Verdict {
        /** One match suffices, because a crash or corruption can leave any number of wrong entries. */
        MATCH,
        MISMATCH,
        /** No sampled entry points at data of this log. */
        UNKNOWN
    }

    private record Queue(String topic, int id, Path directory) {}

    private record Entry(long index, long position, int size) {
        /** False for unused space, and for the padding before a queue's first message. */
        boolean isMessage() {
            return size >= MIN_MESSAGE_BYTES && size < Integer.MAX_VALUE;
        }
    }

    private final List<Path> topics;

    QueueSamples(StoreFiles store) {
        // The messages of a light queue name another queue.
        topics = StoreFiles.list(
                store.consumeQueues(),
                topic -> StoreFiles.isData(topic) && !name(topic).startsWith("%LMQ%"));
    }

    boolean haveMessages() throws IOException {
        for (Path topic : topics) {
            for (Queue queue : queuesOf(topic)) {
                if (!sample(queue, 0, Long.MAX_VALUE).isEmpty()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Reads all queues only before it reports a mismatch. */
    Verdict compareWith(Segments log) throws IOException {
        Verdict verdict = Verdict.UNKNOWN;
        int sampled = 0;
        for (Path topic : topics) {
            for (Queue queue : queuesOf(topic)) {
                for (Entry entry : sample(queue, log.begin(), log.end())) {
                    Verdict found = compare(queue, entry, log);
                    if (found == Verdict.MATCH) {
                        return found;
                    } else if (found == Verdict.MISMATCH) {
                        verdict = found;
                    }
                }
                if (++sampled >= MAX_QUEUES && verdict == Verdict.UNKNOWN) {
                    return verdict;
                }
            }
        }
        return verdict;
    }

    /** Zeros prove nothing: a power cut leaves them in the place of any part of a message. */
    private static Verdict compare(Queue queue, Entry entry, Segments log) throws IOException {
        ByteBuffer header = log.read(entry.position(), MIN_MESSAGE_BYTES);
        if (header.getInt(0) == 0 || header.getLong(STORE_TIME_POSITION) == 0) {
            return Verdict.UNKNOWN;
        } else if (header.getInt(0) != entry.size()
                || header.getInt(QUEUE_ID_POSITION) != queue.id()
                || header.getLong(QUEUE_OFFSET_POSITION) != entry.index()
                || header.getLong(LOG_OFFSET_POSITION) != entry.position()) {
            return Verdict.MISMATCH;
        }
        String trailer = trailerOf(entry, log);
        return trailer.contains(queue.topic()) || trailer.contains("\0\0\0\0") ? Verdict.MATCH : Verdict.MISMATCH;
    }

    private static List<Queue> queuesOf(Path topic) {
        return StoreFiles.list(topic, queue -> name(queue).matches("\\d{1,9}")).stream()
                .map(queue -> new Queue(name(topic), Integer.parseInt(name(queue)), queue))
                .toList();
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }

    private static String trailerOf(Entry entry, Segments log) throws IOException {
        int length = Math.min(entry.size() - MIN_MESSAGE_BYTES, MAX_TRAILER_BYTES);
        return StandardCharsets.UTF_8
                .decode(log.read(entry.position() + entry.size() - length, length))
                .toString();
    }

    /** The first, the middle and the last of the entries that point into a range of the log. */
    private static List<Entry> sample(Queue queue, long from, long until) throws IOException {
        Segments files = Segments.in(List.of(queue.directory()));
        long first = firstFrom(files, from);
        long last = firstFrom(files, until) - 1;
        if (first > last) {
            return List.of();
        }
        return List.of(entry(files, first), entry(files, (first + last) / 2), entry(files, last)).stream()
                .filter(Entry::isMessage)
                .toList();
    }

    private static long firstFrom(Segments queue, long position) throws IOException {
        long low = queue.begin() / ENTRY_BYTES;
        long high = queue.end() / ENTRY_BYTES;
        while (low < high) {
            Entry middle = entry(queue, (low + high) / 2);
            if (middle.size() == 0 || (middle.isMessage() && middle.position() >= position)) {
                high = middle.index();
            } else {
                low = middle.index() + 1;
            }
        }
        return low;
    }

    private static Entry entry(Segments queue, long index) throws IOException {
        ByteBuffer bytes = queue.read(index * ENTRY_BYTES, ENTRY_BYTES);
        return new Entry(index, bytes.getLong(), bytes.getInt());
    }
}
