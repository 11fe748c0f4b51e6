package io.mqcontroller.agent.queues;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.jspecify.annotations.NullMarked;

/**
 * Caches the first and last entry of each queue. A new master and its slaves compare these before the first write, when the files of
 * quiet queues have long left the page cache. The {@code QueueCheckpointWriter} keeps the cache warm. For any thread.
 */
@NullMarked
final class QueueEnds {
    /** A queue that is deleted or rebuilt becomes another object. */
    private final Map<ConsumeQueueInterface, List<QueueEntry>> ends = new WeakHashMap<>();

    private long truncations;

    synchronized Optional<QueueEntry> get(ConsumeQueueInterface queue, long queueOffset) {
        return ends.getOrDefault(queue, List.of()).stream()
                .filter(entry -> entry.offset() == queueOffset)
                .findFirst();
    }

    /** To be called before entries are read for {@link #put}. */
    synchronized long version() {
        return truncations;
    }

    /** Ignores entries that a truncation may have removed since they were read. */
    synchronized void put(ConsumeQueueInterface queue, QueueEntry first, QueueEntry last, long version) {
        if (version == truncations) {
            ends.put(queue, new ArrayList<>(List.of(first, last)));
        }
    }

    /** To be called when the queues are truncated, and before they grow again. */
    synchronized void onTruncation(long logPosition) {
        truncations++;
        ends.values().forEach(entries -> entries.removeIf(entry -> entry.position() >= logPosition));
    }

    synchronized void forget(ConsumeQueueInterface queue) {
        truncations++;
        ends.remove(queue);
    }
}
