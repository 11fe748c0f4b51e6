package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import java.util.HashMap;
import java.util.Map;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager;

/** Presents all consumer offsets of a broker as one table, by {@code topic@group} and queue. RocketMQ keeps them in up to three. */
final class OffsetViews {
    private OffsetViews() {}

    /** The committed offsets, with those of light message queues, and with the resets that no consumer has fetched yet. */
    static Map<String, ? extends Map<Integer, Long>> effective(ConsumerOffsetManager offsets) {
        Map<String, Long> light = lightOffsets(offsets);
        Map<String, Map<Integer, Long>> resets = StoreInternals.pendingResets(offsets);
        if (light.isEmpty() && resets.values().stream().allMatch(Map::isEmpty)) {
            return offsets.getOffsetTable();
        }
        Map<String, Map<Integer, Long>> all = new HashMap<>(offsets.getOffsetTable());
        light.forEach((pair, offset) -> all.put(pair, Map.of(0, offset)));
        resets.forEach((pair, reset) -> {
            // RocketMQ keeps a reset after its topic or group is deleted.
            if (all.containsKey(pair)) {
                Map<Integer, Long> merged = new HashMap<>(all.get(pair));
                merged.putAll(reset);
                all.put(pair, merged);
            }
        });
        return all;
    }

    /** The broker's own table, or an empty one without {@code enableLmq}. */
    static Map<String, Long> lightOffsets(ConsumerOffsetManager offsets) {
        return offsets instanceof LmqConsumerOffsetManager light ? light.getLmqOffsetTable() : new HashMap<>();
    }
}
