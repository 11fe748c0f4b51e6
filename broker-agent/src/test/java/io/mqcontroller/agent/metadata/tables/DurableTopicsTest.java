package io.mqcontroller.agent.metadata.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.agent.compat.ConfigStorage;
import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.store.StoreCheck;
import io.mqcontroller.agent.store.StoreRepair;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.topic.TopicConfigManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("stores")
class DurableTopicsTest {
    @TempDir
    Path store;

    private final List<ReplicatedTable> opened = new ArrayList<>();

    @Test
    void aTopicSurvivesAPowerCutRightAfterItsFirstMessage() throws Exception {
        BrokerController broker = UnstartedBroker.in(store);
        TopicConfigManager topics = broker.getTopicConfigManager();
        new TopicTable(broker, new SyncedCopies(files())).flush();
        DurableTopics durable = new DurableTopics(topics, openAsMaster(broker));
        StoreInternals.putTopic(topics, compacted());
        assertFalse(durable.isDurable("t"));

        assertNull(durable.executeBeforePutMessage(StoreReplica.message("first", Map.of())));
        assertTrue(durable.isDurable("t"));
        opened.forEach(table -> table.setMaster(false));
        Files.writeString(store.resolve("config/topics.json"), "");
        Files.writeString(store.resolve("config/topics.json.bak"), "");
        StoreRepair.repair(StoreCheck.findings(files()));

        BrokerController restarted = UnstartedBroker.in(store);
        assertTrue(restarted.getTopicConfigManager().load());
        openAsMaster(restarted);
        assertEquals(compacted(), restarted.getTopicConfigManager().selectTopicConfig("t"));

        StoreInternals.putTopic(topics, compacted());
        assertFalse(durable.isDurable("t"), "an equal topic may have been created again");
    }

    @Test
    void aChangeWaitsForAKeptMemberThatHasNotRequestedItsTablesYet() throws Exception {
        BrokerController broker = UnstartedBroker.in(store);
        Set<Long> members = ConcurrentHashMap.newKeySet();
        members.addAll(Set.of(1L, 2L));
        SharedLedger slaves = ledgerOf(members);
        BrokerTables tables = new BrokerTables(
                broker,
                new SyncedCopies(files()),
                () -> true,
                slaves,
                new Peers(() -> broker.getBrokerOuterAPI().getRemotingClient()),
                () -> () -> true,
                (master, task) -> {});
        StoreReplica log = new StoreReplica(store.resolve("log"), 1, new ConcurrentHashMap<>()).open();
        broker.setMessageStore(log.store());
        try {
            ReplicatedTable locks = tables.replicate(new EmptyTable("locks"));
            slaves.lead();
            tables.beforeLead();
            slaves.expect(Set.of(2L));

            CompletableFuture<Void> change = locks.replicated(List.of());
            // The table's job works in order.
            locks.asMaster(TableFeed::store).join();
            assertFalse(change.isDone());

            members.remove(2L);
            slaves.settle();
            change.join();
        } finally {
            tables.close();
            log.close();
        }
    }

    private static SharedLedger ledgerOf(Set<Long> members) {
        return new SharedLedger(1, () -> new CommitRule(1, members, members.size(), 1), () -> 0, cause -> {});
    }

    private record EmptyTable(String name) implements Table<String> {
        @Override
        public Map<String, String> entries() {
            return Map.of();
        }

        @Override
        public String encode(String value) {
            return value;
        }

        @Override
        public void put(String key, String encoded) {}

        @Override
        public void remove(String key) {}
    }

    @Test
    void replicatedTopicsAndGroupsReachTheTablesInRocksDb() throws Exception {
        assumeTrue(RocketMqRelease.running().compareTo(new RocketMqRelease(5, 3, 3)) >= 0);
        BrokerController broker = UnstartedBroker.in(store, "configManagerVersion=v2");
        assertTrue(broker.initializeMetadata());
        TopicConfigManager topics = broker.getTopicConfigManager();
        DurableTopics durable = new DurableTopics(topics, openAsMaster(broker));
        SubscriptionGroupConfig group = new SubscriptionGroupConfig();
        group.setGroupName("g");
        group.setRetryMaxTimes(3);
        try {
            StoreInternals.putTopic(topics, compacted());
            assertNull(durable.executeBeforePutMessage(StoreReplica.message("first", Map.of())));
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
            closeTables();
            UnstartedBroker.stop(broker);
        }
    }

    private ReplicatedTable openAsMaster(BrokerController broker) throws IOException {
        ReplicatedTable table = new ReplicatedTable(
                new TableReplica(new TopicTable(broker, new SyncedCopies(files())), store.resolve("config")),
                new TableFeed.Context(ledgerOf(Set.of()), () -> 1, () -> 1, warning -> {}));
        table.setMaster(true);
        opened.add(table);
        return table;
    }

    @AfterEach
    void closeTables() throws Exception {
        for (ReplicatedTable table : opened) {
            table.close();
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
