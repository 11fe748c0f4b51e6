package io.mqcontroller.agent.retention;

import io.mqcontroller.agent.compat.StoreInternals;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.utils.CleanupPolicyUtils;

/**
 * Lists how far the known consumer groups have read their queues. A group reads each topic for which it has an offset, and its own retry
 * topic. Left out are:
 *
 * <ul>
 *   <li>deleted groups, whose offsets RocketMQ keeps by default;
 *   <li>the groups of the broker's own services, whose offsets do not reach the ends of their queues;
 *   <li>compacted topics, which are not read from the commit log.
 * </ul>
 */
record Subscriptions(BrokerController broker) {
    private static final String AT = ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR;

    /**
     * Names a group's place in a queue.
     *
     * @param reader the group as its offsets name it, which is with a suffix if it broadcasts through a proxy
     * @param offset of the next message to consume
     */
    record Cursor(String reader, String topic, int queue, long offset) {
        String group() {
            return groupOf(reader);
        }

        Cursor at(long other) {
            return new Cursor(reader, topic, queue, other);
        }
    }

    void forEach(Consumer<Cursor> visitor) {
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        offsets.getOffsetTable().forEach((pair, queues) -> visit(pair, queues, visitor));
        if (offsets instanceof LmqConsumerOffsetManager light) {
            light.getLmqOffsetTable().forEach((pair, offset) -> visit(pair, Map.of(0, offset), visitor));
        }
        for (String group :
                broker.getSubscriptionGroupManager().getSubscriptionGroupTable().keySet()) {
            String pair = MixAll.getRetryTopic(group) + AT + group;
            if (!offsets.getOffsetTable().containsKey(pair)) {
                visit(pair, Map.of(), visitor);
            }
        }
    }

    /** The group's present offset in the cursor's queue; negative if it has none. */
    long offsetOf(Cursor cursor) {
        return broker.getConsumerOffsetManager().queryOffset(cursor.reader(), cursor.topic(), cursor.queue());
    }

    boolean isKnown(String group) {
        return !MixAll.isSysConsumerGroup(group)
                && broker.getSubscriptionGroupManager().containsSubscriptionGroup(group);
    }

    private void visit(String pair, Map<Integer, Long> committed, Consumer<Cursor> visitor) {
        String[] names = pair.split(AT, 2);
        if (names.length < 2 || !isKnown(groupOf(names[1]))) {
            return;
        }
        Optional<TopicConfig> topic = Optional.ofNullable(
                broker.getTopicConfigManager().getTopicConfigTable().get(names[0]));
        if (CleanupPolicyUtils.isCompaction(topic)) {
            return;
        }
        Map<Integer, Long> queues = new HashMap<>(committed);
        // A commit can overwrite the offset of a reset that no consumer has fetched yet.
        queues.putAll(
                StoreInternals.pendingResets(broker.getConsumerOffsetManager()).getOrDefault(pair, Map.of()));
        // A queue may have been added, or have got its first message, while the group was away.
        for (int queue = topic.map(TopicConfig::getReadQueueNums).orElse(0) - 1; queue >= 0; queue--) {
            queues.putIfAbsent(queue, 0L);
        }
        queues.forEach((queue, offset) -> visitor.accept(new Cursor(names[1], names[0], queue, Math.max(0, offset))));
    }

    private static String groupOf(String reader) {
        int suffix = reader.indexOf(AT);
        return suffix < 0 ? reader : reader.substring(0, suffix);
    }
}
