package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.ConfigStorage;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.subscription.SubscriptionGroupManager;
import org.apache.rocketmq.broker.topic.TopicConfigManager;
import org.apache.rocketmq.broker.topic.TopicQueueMappingManager;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.DataVersion;
import org.apache.rocketmq.remoting.protocol.body.SubscriptionGroupWrapper;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigAndMappingSerializeWrapper;

/**
 * Copies topics and subscription groups from a master to its slave. Equal ones stay untouched, new ones are added
 * before any are removed, and the master's version is taken last: wherever this is interrupted, nothing is missing, and
 * the interruption is noticed. RocketMQ 5.3.2 and 5.3.3 delete every topic of the slave first, at each change of one.
 */
final class ConfigTables {
    private final BrokerController broker;
    private final DurableTopics durable;

    ConfigTables(BrokerController broker, DurableTopics durable) {
        this.broker = broker;
        this.durable = durable;
    }

    /** The version of the topics, for the comparison with the master's. */
    String topicsVersion() {
        return text(broker.getTopicConfigManager().getDataVersion());
    }

    String groupsVersion() {
        return text(broker.getSubscriptionGroupManager().getDataVersion());
    }

    private static String text(DataVersion version) {
        return version.getStateVersion() + "/" + version.getTimestamp() + "/" + version.getCounter();
    }

    TopicConfigAndMappingSerializeWrapper topicsOf(String master) throws Exception {
        TopicConfigAndMappingSerializeWrapper theirs =
                broker.getBrokerOuterAPI().getAllTopicConfig(master);
        // RocketMQ's own topics are always there.
        requireSome(theirs.getTopicConfigTable(), "topics", master);
        return theirs;
    }

    SubscriptionGroupWrapper groupsOf(String master) throws Exception {
        SubscriptionGroupWrapper theirs = broker.getBrokerOuterAPI().getAllSubscriptionGroupConfig(master);
        requireSome(theirs.getSubscriptionGroupTable(), "subscription groups", master);
        return theirs;
    }

    private static void requireSome(Map<?, ?> table, String what, String master) {
        if (table == null || table.isEmpty()) {
            throw new IllegalStateException(master + " returned no " + what + "; the local ones are kept");
        }
    }

    void takeTopics(TopicConfigAndMappingSerializeWrapper theirs) throws IOException {
        TopicConfigManager topics = broker.getTopicConfigManager();
        if (!topics.getDataVersion().equals(theirs.getDataVersion())) {
            makeAlike(
                    topics.getTopicConfigTable(),
                    theirs.getTopicConfigTable(),
                    topic -> StoreInternals.putTopic(topics, topic),
                    TopicValidator::isSystemTopic,
                    topics::deleteTopicConfig);
            durable.sync();
            topics.getDataVersion().assignNewOne(theirs.getDataVersion());
            topics.persist();
        }
        TopicQueueMappingManager mappings = broker.getTopicQueueMappingManager();
        if (theirs.getTopicQueueMappingDetailMap() != null
                && theirs.getMappingDataVersion() != null
                && !theirs.getMappingDataVersion().equals(mappings.getDataVersion())) {
            mappings.getTopicQueueMappingTable().putAll(theirs.getTopicQueueMappingDetailMap());
            mappings.getTopicQueueMappingTable()
                    .keySet()
                    .retainAll(theirs.getTopicQueueMappingDetailMap().keySet());
            mappings.getDataVersion().assignNewOne(theirs.getMappingDataVersion());
            mappings.persist();
        }
    }

    /** Leaves the version different from the master's, so the whole table is still copied. The caller syncs the topic. */
    void takeTopic(TopicConfig theirs) {
        TopicConfigManager topics = broker.getTopicConfigManager();
        if (!theirs.equals(topics.selectTopicConfig(theirs.getTopicName()))) {
            StoreInternals.putTopic(topics, theirs);
        }
    }

    void takeGroups(SubscriptionGroupWrapper theirs) {
        SubscriptionGroupManager groups = broker.getSubscriptionGroupManager();
        if (!groups.getDataVersion().equals(theirs.getDataVersion())) {
            makeAlike(
                    groups.getSubscriptionGroupTable(),
                    theirs.getSubscriptionGroupTable(),
                    group -> ConfigStorage.put(groups, group),
                    MixAll::isSysConsumerGroup,
                    groups::deleteSubscriptionGroupConfig);
            groups.getDataVersion().assignNewOne(theirs.getDataVersion());
            groups.persist();
        }
    }

    /** @param own the names that RocketMQ itself uses: a newer release has some that the master does not know */
    private static <C> void makeAlike(
            Map<String, C> ours,
            Map<String, C> theirs,
            Consumer<C> put,
            Predicate<String> own,
            Consumer<String> delete) {
        theirs.forEach((name, config) -> {
            if (!config.equals(ours.get(name))) {
                put.accept(config);
            }
        });
        Set<String> gone = new HashSet<>(ours.keySet());
        gone.removeAll(theirs.keySet());
        gone.removeIf(own);
        gone.forEach(delete);
    }
}
