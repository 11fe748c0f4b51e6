package io.mqcontroller.agent.rocketmq.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.agent.rocketmq.compat.ConfigStorage;
import io.mqcontroller.agent.rocketmq.compat.RocketMqRelease;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.replication.StoreReplica;
import io.mqcontroller.agent.store.StoreCheck;
import io.mqcontroller.agent.store.StoreRepair;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.proto.config.StoreFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.topic.TopicConfigManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("stores")
class DurableTopicsTest {
    @TempDir
    Path store;

    @Test
    void aTopicSurvivesAPowerCutRightAfterItsFirstMessage() throws Exception {
        TopicConfigManager topics = UnstartedBroker.in(store).getTopicConfigManager();
        DurableTopics durable = new DurableTopics(topics, new SyncedCopies(files()));
        StoreInternals.putTopic(topics, compacted());
        assertFalse(durable.isDurable("t"));

        assertNull(durable.executeBeforePutMessage(StoreReplica.message("first", Map.of())));
        assertTrue(durable.isDurable("t"));
        Files.writeString(store.resolve("config/topics.json"), "");
        Files.writeString(store.resolve("config/topics.json.bak"), "");
        StoreRepair.repair(StoreCheck.findings(files()));

        topics.getTopicConfigTable().clear();
        assertTrue(topics.load());
        assertEquals(compacted(), topics.selectTopicConfig("t"));
        assertFalse(durable.isDurable("t"), "an equal topic may have been created again");
    }

    @Test
    void replicatedTopicsAndGroupsReachTheTablesInRocksDb() throws Exception {
        assumeTrue(RocketMqRelease.running().compareTo(new RocketMqRelease(5, 3, 3)) >= 0);
        BrokerController broker = UnstartedBroker.in(store, "configManagerVersion=v2");
        assertTrue(broker.initializeMetadata());
        TopicConfigManager topics = broker.getTopicConfigManager();
        DurableTopics durable = new DurableTopics(topics, new SyncedCopies(files()));
        SubscriptionGroupConfig group = new SubscriptionGroupConfig();
        group.setGroupName("g");
        group.setRetryMaxTimes(3);
        try {
            StoreInternals.putTopic(topics, compacted());
            durable.sync();
            assertTrue(durable.isDurable("t"));
            ConfigStorage.put(broker.getSubscriptionGroupManager(), group);

            topics.getTopicConfigTable().clear();
            Map<String, SubscriptionGroupConfig> groups =
                    broker.getSubscriptionGroupManager().getSubscriptionGroupTable();
            groups.clear();
            assertTrue(topics.load() && broker.getSubscriptionGroupManager().load());
            assertEquals(compacted(), topics.selectTopicConfig("t"));
            assertEquals(group, groups.get("g"));
            assertTrue(ConfigStorage.hidesLightOffsets(broker.getConsumerOffsetManager()));
        } finally {
            UnstartedBroker.stop(broker);
        }
    }

    private StoreFiles files() {
        Properties properties = new Properties();
        properties.setProperty("storePathRootDir", store.toString());
        return StoreFiles.of(properties);
    }

    private static TopicConfig compacted() {
        TopicConfig topic = new TopicConfig("t", 2, 2);
        topic.setAttributes(new HashMap<>(Map.of("cleanup.policy", "COMPACTION")));
        return topic;
    }
}
