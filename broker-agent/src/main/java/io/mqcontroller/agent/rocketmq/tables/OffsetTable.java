package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;

/**
 * Writes a slave's consumer offsets, so that they follow its master's. It uses the broker's own manager, which may keep
 * them in a file or, in two ways, in RocksDB: only {@code commitOffset} writes to all of them.
 */
final class OffsetTable {
    private static final String CLIENT = "copied from the master";
    private static final String SEPARATOR = ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR;

    private final ConsumerOffsetManager offsets;

    OffsetTable(ConsumerOffsetManager offsets) {
        this.offsets = offsets;
    }

    /** Sets the offsets of these pairs of topic and group to the master's; pairs without queues are removed. */
    void apply(Map<String, ? extends Map<Integer, Long>> changed) {
        changed.forEach(this::put);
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

    /** Removes all pairs but these, which are those of the master. */
    void retain(Set<String> pairs) {
        OffsetViews.lightOffsets(offsets).keySet().retainAll(pairs);
        for (String pair : new HashSet<>(offsets.getOffsetTable().keySet())) {
            if (!pairs.contains(pair)) {
                remove(pair);
            }
        }
    }

    /** Sets the offsets of all groups in a queue to 0. */
    void rewind(String topic, int queue) {
        String prefix = topic + SEPARATOR;
        OffsetViews.effective(offsets).forEach((pair, queues) -> {
            if (pair.startsWith(prefix) && queues.containsKey(queue)) {
                offsets.commitOffset(CLIENT, pair.substring(prefix.length()), topic, queue, 0);
            }
        });
    }

    /** Drops the resets that no consumer has fetched. The next master has them as offsets; here they would take effect a second time. */
    void dropPendingResets() {
        StoreInternals.pendingResets(offsets).clear();
    }

    private void remove(String topicAtGroup) {
        OffsetViews.lightOffsets(offsets).remove(topicAtGroup);
        offsets.getOffsetTable().remove(topicAtGroup);
        StoreInternals.removeOffsets(offsets, topicAtGroup);
    }
}
