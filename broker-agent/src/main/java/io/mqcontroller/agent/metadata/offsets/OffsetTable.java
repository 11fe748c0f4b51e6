package io.mqcontroller.agent.metadata.offsets;

import static io.mqcontroller.agent.metadata.offsets.ChangesReply.RESET_PREFIX;

import io.mqcontroller.agent.compat.StoreInternals;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager;

/**
 * Reads a master's consumer offsets and writes a slave's, as one table by {@code topic@group} and queue. It includes the offsets of
 * light message queues and the pending resets. It uses the broker's own manager, which may keep offsets in a file or, in two ways, in
 * RocksDB: only {@code commitOffset} writes to all of them.
 */
public final class OffsetTable {
    private static final String CLIENT = "copied from the master";
    private static final String SEPARATOR = ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR;

    private final ConsumerOffsetManager offsets;
    private final PendingResets resets;

    public OffsetTable(ConsumerOffsetManager offsets) {
        this.offsets = offsets;
        resets = new PendingResets(offsets);
    }

    public PendingResets resets() {
        return resets;
    }

    /** The table that slaves replicate. The key of a pending reset has a prefix. */
    Map<String, ? extends Map<Integer, Long>> read() {
        Map<String, Long> light = lightOffsets();
        if (light.isEmpty() && resets.active().values().stream().allMatch(Map::isEmpty)) {
            return offsets.getOffsetTable();
        }
        Map<String, Map<Integer, Long>> all = new HashMap<>(offsets.getOffsetTable());
        light.forEach((pair, offset) -> all.put(pair, Map.of(0, offset)));
        resets.active().forEach((pair, reset) -> {
            all.put(RESET_PREFIX + pair, reset);
            // A commit may have overwritten the reset offset, and a slave that restarts keeps only its offsets.
            all.computeIfPresent(pair, (same, committed) -> {
                Map<Integer, Long> merged = new HashMap<>(committed);
                merged.putAll(reset);
                return merged;
            });
        });
        return all;
    }

    /** Whether an offset here is higher than in these entries. */
    boolean isAheadOf(Map<String, ? extends Map<Integer, Long>> theirs) {
        for (Map.Entry<String, ? extends Map<Integer, Long>> pair : theirs.entrySet()) {
            Map<Integer, Long> own = offsets.getOffsetTable().get(pair.getKey());
            if (own != null) {
                for (Map.Entry<Integer, Long> queue : own.entrySet()) {
                    if (queue.getValue() > pair.getValue().getOrDefault(queue.getKey(), -1L)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Sets these entries to the master's; entries without queues are removed. */
    void apply(Map<String, ? extends Map<Integer, Long>> changed) {
        changed.forEach((key, queues) -> {
            if (key.startsWith(RESET_PREFIX)) {
                resets.put(key.substring(RESET_PREFIX.length()), queues);
            } else {
                put(key, queues);
            }
        });
    }

    private void put(String topicAtGroup, Map<Integer, Long> queues) {
        int at = topicAtGroup.indexOf(SEPARATOR);
        if (queues.isEmpty() || at < 0) {
            remove(topicAtGroup);
            return;
        }
        String topic = topicAtGroup.substring(0, at);
        String group = topicAtGroup.substring(at + SEPARATOR.length());
        Map<Integer, Long> now = offsets.getOffsetTable().get(topicAtGroup);
        if (now != null && !queues.keySet().containsAll(now.keySet())) {
            remove(topicAtGroup);
            now = null;
        }
        for (Map.Entry<Integer, Long> queue : queues.entrySet()) {
            if (now == null || !queue.getValue().equals(now.get(queue.getKey()))) {
                offsets.commitOffset(CLIENT, group, topic, queue.getKey(), queue.getValue());
            }
        }
    }

    /** Removes all entries but these, which are the master's. A master without any has lost them, and the offsets here stay. */
    void retain(Set<String> keys) {
        resets.retain(pair -> keys.contains(RESET_PREFIX + pair));
        if (keys.isEmpty()) {
            return;
        }
        lightOffsets().keySet().retainAll(keys);
        for (String pair : new HashSet<>(offsets.getOffsetTable().keySet())) {
            if (!keys.contains(pair)) {
                remove(pair);
            }
        }
    }

    void persist() {
        offsets.persist();
    }

    /** Sets the offsets of all groups in a queue to 0. */
    public void rewind(String topic, int queue) {
        String prefix = topic + SEPARATOR;
        resets.drop(pair -> pair.startsWith(prefix), queue);
        read().forEach((pair, queues) -> {
            if (pair.startsWith(prefix) && queues.containsKey(queue)) {
                offsets.commitOffset(CLIENT, pair.substring(prefix.length()), topic, queue, 0);
            }
        });
    }

    private void remove(String topicAtGroup) {
        lightOffsets().remove(topicAtGroup);
        offsets.getOffsetTable().remove(topicAtGroup);
        StoreInternals.removeOffsets(offsets, topicAtGroup);
    }

    /** The broker's own table, or an empty one without {@code enableLmq}. */
    private Map<String, Long> lightOffsets() {
        return offsets instanceof LmqConsumerOffsetManager light ? light.getLmqOffsetTable() : new HashMap<>();
    }
}
