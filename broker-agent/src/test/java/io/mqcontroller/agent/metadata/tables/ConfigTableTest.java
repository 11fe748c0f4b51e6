package io.mqcontroller.agent.metadata.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.metadata.RoleTerm;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BiFunction;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.protocol.statictopic.LogicQueueMappingItem;
import org.apache.rocketmq.remoting.protocol.statictopic.TopicQueueMappingDetail;
import org.apache.rocketmq.remoting.protocol.subscription.GroupRetryPolicyType;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("stores")
class ConfigTableTest {
    private final Path directory;
    private final BrokerController master;
    private final BrokerController slave;
    private final SyncedCopies files;

    ConfigTableTest(@TempDir Path directory) {
        this.directory = directory;
        master = UnstartedBroker.in(directory.resolve("master"));
        slave = UnstartedBroker.in(directory.resolve("slave"));
        Properties properties = new Properties();
        properties.setProperty("storePathRootDir", directory.resolve("slave").toString());
        files = new SyncedCopies(StoreFiles.of(properties));
    }

    @Test
    void aRetryPolicyAndAReadBanAreCopied() throws IOException {
        SubscriptionGroupConfig group = master.getSubscriptionGroupManager().findSubscriptionGroupConfig("g");
        copy(GroupTable::new);
        group.getGroupRetryPolicy().setType(GroupRetryPolicyType.EXPONENTIAL);
        copy(GroupTable::new);
        assertEquals(
                GroupRetryPolicyType.EXPONENTIAL,
                slave.getSubscriptionGroupManager()
                        .findSubscriptionGroupConfig("g")
                        .getGroupRetryPolicy()
                        .getType());

        for (boolean banned : List.of(true, false)) {
            master.getSubscriptionGroupManager().updateForbidden("g", "t", PermName.INDEX_PERM_READ, banned);
            copy(ReadBanTable::new);
            assertEquals(banned, slave.getSubscriptionGroupManager().getForbidden("g", "t", PermName.INDEX_PERM_READ));
        }
    }

    @Test
    void aStaticTopicIsCopied() throws IOException {
        TopicQueueMappingDetail mapping = new TopicQueueMappingDetail("t", 1, "a", 7);
        mapping.getHostedQueues().put(0, List.of(new LogicQueueMappingItem(0, 0, "a", 5, 0, -1, -1, -1)));
        master.getTopicQueueMappingManager().getTopicQueueMappingTable().put("t", mapping);
        copy(MappingTable::new);
        assertEquals(mapping, slave.getTopicQueueMappingManager().getTopicQueueMapping("t"));
    }

    @Test
    void aDeletionRewritesNoFile() throws IOException {
        StoreInternals.putTopic(slave.getTopicConfigManager(), new TopicConfig("t"));
        copy(TopicTable::new);
        assertNull(slave.getTopicConfigManager().selectTopicConfig("t"));
        assertFalse(Files.exists(Path.of(slave.getTopicConfigManager().configFilePath())));
    }

    private <V> void copy(BiFunction<BrokerController, SyncedCopies, Table<V>> kind) throws IOException {
        Table<V> from = kind.apply(master, files);
        Map<String, String> encoded = new HashMap<>();
        from.entries().forEach((key, value) -> encoded.put(key, from.encode(value)));
        TableReplica to = new TableReplica(kind.apply(slave, files), directory);
        to.takeAllUnstamped(encoded, to.number(), new RoleTerm());
    }
}
