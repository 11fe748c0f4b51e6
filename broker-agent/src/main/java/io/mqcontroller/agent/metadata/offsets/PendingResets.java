package io.mqcontroller.agent.metadata.offsets;

import io.mqcontroller.agent.compat.StoreInternals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;

/**
 * Carries the offset resets that no consumer has fetched yet from one master to the next. A running consumer pulls from its own
 * position, so the reset offset alone would not move it. A slave holds the resets outside RocketMQ's table: there a pull from the slave
 * would apply them a second time. Keys are {@code topic@group}.
 */
public final class PendingResets {
    private final Map<String, Map<Integer, Long>> active;
    private final Map<String, Map<Integer, Long>> held = new HashMap<>();

    PendingResets(ConsumerOffsetManager offsets) {
        active = StoreInternals.pendingResets(offsets);
    }

    /** A master's resets, by queue. The next pull of a queue removes its reset. */
    Map<String, Map<Integer, Long>> active() {
        return active;
    }

    /** For a broker that becomes slave. Its master's resets will replace these. */
    public synchronized void hold() {
        active.forEach(this::put);
        active.clear();
    }

    /** For a broker that becomes master. */
    public synchronized void activate() {
        held.forEach((pair, queues) -> active.put(pair, new ConcurrentHashMap<>(queues)));
        held.clear();
    }

    /** @param queues empty: the pair has no reset any more */
    synchronized void put(String pair, Map<Integer, Long> queues) {
        held.compute(pair, (same, before) -> queues.isEmpty() ? null : new HashMap<>(queues));
    }

    synchronized void retain(Predicate<String> pairs) {
        held.keySet().removeIf(pairs.negate());
    }

    /** Drops the resets of a queue that begins again. */
    synchronized void drop(Predicate<String> pairs, int queue) {
        for (Map<String, Map<Integer, Long>> resets : List.of(held, active)) {
            resets.forEach((pair, queues) -> {
                if (pairs.test(pair)) {
                    queues.remove(queue);
                }
            });
        }
    }
}
