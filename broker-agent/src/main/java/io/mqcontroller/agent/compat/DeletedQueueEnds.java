package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.RocksDBConsumeQueueStore;

/**
 * Replaces RocketMQ's cache of the ends of queues in RocksDB, and marks a deleted queue as empty. RocketMQ removes the cached end before
 * it deletes the stored one. A read in between, such as the agent's scan, would cache the old end again, and the queue would keep it.
 */
public final class DeletedQueueEnds extends ConcurrentHashMap<String, Long> {
    private static final long serialVersionUID = 1;
    /** What RocketMQ itself caches for an empty queue. */
    private static final Long EMPTY = -1L;
    /** A mark is needed only while its deletion is being written. */
    private static final int MAX_MARKS = 1_024;

    private final transient Set<String> marked = new LinkedHashSet<>();

    private DeletedQueueEnds() {}

    /** Before the store is loaded: the cache is still empty. */
    public static void addTo(DefaultMessageStore store) {
        if (RocketMqRelease.running().has(Trait.QUEUE_ENDS_IN_CONCURRENT_MAP)
                && store.getQueueStore() instanceof RocksDBConsumeQueueStore queues) {
            HiddenAccess.set(Hidden.QUEUE_ENDS, HiddenAccess.get(Hidden.QUEUE_OFFSETS, queues), new DeletedQueueEnds());
        }
    }

    @Override
    public synchronized Long remove(Object queue) {
        marked.remove(queue);
        marked.add((String) queue);
        if (marked.size() > MAX_MARKS) {
            Iterator<String> oldest = marked.iterator();
            remove(oldest.next(), EMPTY);
            oldest.remove();
        }
        return put((String) queue, EMPTY);
    }

    /** RocketMQ asks this to find out whether a light message queue exists. */
    @Override
    public boolean containsKey(Object queue) {
        Long end = get(queue);
        return end != null && !(end.equals(EMPTY) && isMarked(queue));
    }

    private synchronized boolean isMarked(Object queue) {
        return marked.contains(queue);
    }
}
