package io.mqcontroller.agent.store;

import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the end of a simple queue whose messages have all expired, as an extended attribute of its empty directory. RocketMQ's format
 * would need a file that is padded up to that end, 3 MB on average. RocketMQ takes such a directory for a new queue, and fails on any
 * other file in it.
 */
@NullMarked
public final class QuietQueues {
    private static final String ATTRIBUTE = "user:mqcontroller.end";
    private static final int ENTRY_BYTES = 20;

    private QuietQueues() {}

    /** Durable on return. Returns false if the file system has no extended attributes. */
    public static boolean record(Path queue, long end) throws IOException {
        Files.createDirectories(queue);
        try {
            Files.setAttribute(queue, ATTRIBUTE, Long.toString(end).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException | UnsupportedOperationException unsupported) {
            return false;
        }
        for (Path directory : List.of(queue, queue.resolve(".."), queue.resolve("../.."))) {
            FileSync.sync(directory);
        }
        return true;
    }

    /** To be asked only of a queue without files, because the attribute outlasts the queue's next message. */
    public static OptionalLong endOf(Path queue) {
        try {
            return OptionalLong.of(Long.parseLong(
                    new String((byte[]) Files.getAttribute(queue, ATTRIBUTE), StandardCharsets.US_ASCII)));
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException absent) {
            return OptionalLong.empty();
        }
    }

    /** The directories of all such queues. */
    public static List<Path> in(StoreFiles store) {
        return StoreFiles.list(store.consumeQueues(), StoreFiles::isData).stream()
                .flatMap(topic -> StoreFiles.list(topic, Files::isDirectory).stream())
                .filter(queue -> StoreFiles.list(queue, StoreFiles::isSegment).isEmpty()
                        && endOf(queue).isPresent())
                .toList();
    }

    /** Gives each such queue of a closed store its file, and returns their number. Safe to repeat after a crash. */
    public static int padAll(StoreFiles store) throws IOException {
        List<Path> queues = in(store);
        for (Path queue : queues) {
            long last = (endOf(queue).orElseThrow() - 1) * ENTRY_BYTES;
            long begin = last - last % store.consumeQueueFileBytes();
            ByteBuffer entries = ByteBuffer.allocate((int) store.consumeQueueFileBytes());
            for (int at = 0; at < last - begin; at += ENTRY_BYTES) {
                entries.putInt(at + Long.BYTES, Integer.MAX_VALUE);
            }
            // Every release takes an entry that is longer than a file of the commit log for an expired one.
            entries.putInt((int) (last - begin) + Long.BYTES, (int) store.commitLogFileBytes() + 1);
            // RocketMQ ignores a file beside the topics.
            Path draft = Files.write(store.consumeQueues().resolve("padding.draft"), entries.array());
            FileSync.publish(draft, queue.resolve(String.format(Locale.ROOT, "%020d", begin)));
        }
        return queues.size();
    }
}
