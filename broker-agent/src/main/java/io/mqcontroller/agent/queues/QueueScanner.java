package io.mqcontroller.agent.queues;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;

/**
 * Finds the queues that have grown, shrunk, or were deleted or replaced. RocketMQ reports no deletion, so the scanner checks two values
 * in memory for each queue, and reads no entry. For one thread.
 */
public final class QueueScanner {
    /** Optional scans take at most this fraction of the time. */
    private static final int REST_PER_WORK = 50;

    private final Supplier<Map<String, ? extends Map<Integer, ConsumeQueueInterface>>> table;
    private final IdentityHashMap<ConsumeQueueInterface, Seen> seen = new IdentityHashMap<>();
    private long scans;
    private long dueNanos = System.nanoTime();

    private static final class Seen {
        private long end;
        private long scan;
    }

    /** @param table the queues by topic and number */
    public QueueScanner(Supplier<Map<String, ? extends Map<Integer, ConsumeQueueInterface>>> table) {
        this.table = table;
    }

    public boolean isDue() {
        return System.nanoTime() - dueNanos >= 0;
    }

    /** Reports the queues that have changed since the last scan. */
    public void scan(Consumer<QueueId> changed) {
        long beganNanos = System.nanoTime();
        scans++;
        int found = 0;
        for (Map<Integer, ConsumeQueueInterface> topic : table.get().values()) {
            for (ConsumeQueueInterface queue : topic.values()) {
                Seen last = seen.computeIfAbsent(queue, any -> new Seen());
                long end = queue.getMaxOffsetInQueue();
                if (end != last.end) {
                    changed.accept(QueueId.of(queue));
                }
                found += last.scan == scans ? 0 : 1;
                last.end = end;
                last.scan = scans;
            }
        }
        if (found < seen.size()) {
            forgetDeleted(changed);
        }
        long nowNanos = System.nanoTime();
        // The first scan also fills the table, which says nothing about the cost of later ones.
        dueNanos = nowNanos + (scans == 1 ? 0 : REST_PER_WORK * (nowNanos - beganNanos));
    }

    private void forgetDeleted(Consumer<QueueId> changed) {
        for (var queues = seen.entrySet().iterator(); queues.hasNext(); ) {
            Map.Entry<ConsumeQueueInterface, Seen> queue = queues.next();
            if (queue.getValue().scan != scans) {
                changed.accept(QueueId.of(queue.getKey()));
                queues.remove();
            }
        }
    }
}
