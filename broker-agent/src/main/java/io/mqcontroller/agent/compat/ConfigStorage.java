package io.mqcontroller.agent.compat;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.subscription.SubscriptionGroupManager;
import org.apache.rocketmq.broker.topic.TopicConfigManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;

/**
 * Hides the differences between RocketMQ's ways to store broker metadata. With {@code configManagerVersion=v2} only an update as by an
 * operator reaches the disk: a replicated or automatically created topic would be gone after a restart.
 */
public final class ConfigStorage {
    private ConfigStorage() {}

    /** Makes the next {@code persist} include this topic. Returns the topic as it will be stored; null: it has been deleted. */
    public static TopicConfig write(TopicConfigManager topics, String topic) {
        TopicConfig config = topics.getTopicConfigTable().get(topic);
        if (config == null || !isVersion2(topics)) {
            return config;
        }
        TopicConfig update = new TopicConfig(config);
        // The attributes of an update are changes to the current ones.
        update.setAttributes(new HashMap<>());
        topics.updateTopicConfig(update);
        return update;
    }

    /** Adds or replaces a group, so that the next {@code persist} includes it. */
    public static void put(SubscriptionGroupManager groups, SubscriptionGroupConfig group) {
        StoreInternals.putGroup(groups, group);
        if (isVersion2(groups)) {
            SubscriptionGroupConfig update = RemotingSerializable.fromJson(
                    RemotingSerializable.toJson(group, false), SubscriptionGroupConfig.class);
            update.setAttributes(new HashMap<>());
            groups.updateSubscriptionGroupConfig(update);
        }
    }

    /** Removes a topic without rewriting the file of all topics. */
    public static void remove(TopicConfigManager topics, String topic) {
        HiddenAccess.call(CompatibilityTable.Hidden.REMOVE_TOPIC, topics, topic);
    }

    /** Removes a group without rewriting the file of all groups. */
    public static void remove(SubscriptionGroupManager groups, String group) {
        HiddenAccess.call(CompatibilityTable.Hidden.REMOVE_GROUP, groups, group);
    }

    /** Replaces a group's read bans, so that the next {@code persist} includes them. */
    public static void setReadBans(SubscriptionGroupManager groups, String group, Map<String, Integer> bans) {
        groups.getForbiddenTable()
                .compute(group, (same, before) -> bans.isEmpty() ? null : new ConcurrentHashMap<>(bans));
        if (groups.getClass().getSimpleName().startsWith("RocksDB")) {
            // This manager stores all bans of a group when one of them is updated.
            groups.updateForbidden(
                    group, bans.keySet().stream().findAny().orElse(""), PermName.INDEX_PERM_READ, !bans.isEmpty());
        }
    }

    /** Whether this manager keeps the offsets of light message queues where they cannot be listed. */
    public static boolean hidesLightOffsets(ConsumerOffsetManager offsets) {
        return isVersion2(offsets) || offsets.getClass().getSimpleName().equals("RocksDBLmqConsumerOffsetManager");
    }

    /** The oldest supported release lacks these classes. */
    private static boolean isVersion2(Object manager) {
        return manager.getClass().getSimpleName().endsWith("ManagerV2");
    }
}
