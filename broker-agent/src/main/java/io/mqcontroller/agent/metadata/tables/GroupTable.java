package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.compat.ConfigStorage;
import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.store.SyncedCopies;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.subscription.SubscriptionGroupManager;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.protocol.DataVersion;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.jspecify.annotations.NullMarked;

/** Adapts the subscription groups for replication. */
@NullMarked
final class GroupTable extends ConfigTable<SubscriptionGroupConfig> {
    private final SubscriptionGroupManager groups;
    private final WholeTableRequest<GroupTable.Content> whole = WholeTableRequest.ofGroups();

    GroupTable(BrokerController broker, SyncedCopies files) {
        super("subscriptionGroup", broker.getSubscriptionGroupManager(), files);
        groups = broker.getSubscriptionGroupManager();
    }

    @Override
    public Map<String, SubscriptionGroupConfig> entries() {
        return groups.getSubscriptionGroupTable();
    }

    @Override
    public void put(String key, String encoded) {
        ConfigStorage.put(groups, RemotingSerializable.fromJson(encoded, SubscriptionGroupConfig.class));
        advance(groups.getDataVersion());
    }

    @Override
    public void remove(String key) {
        // A newer release has system groups that the master does not know.
        if (!MixAll.isSysConsumerGroup(key)) {
            ConfigStorage.remove(groups, key);
            advance(groups.getDataVersion());
        }
    }

    @Override
    public CompletableFuture<Optional<Map<String, SubscriptionGroupConfig>>> fetch(MasterRequests master) {
        return whole.fetch(master).thenApply(all -> requireSome(all.subscriptionGroupTable, master));
    }

    @Override
    public Object fingerprint(SubscriptionGroupConfig group) {
        return new ConfigTable.Instance(group, group.isConsumeEnable() ? 1 : 0);
    }

    /** Receives a master's groups. RocketMQ's own class lacks the read bans in older releases. */
    public static final class Content {
        public Map<String, SubscriptionGroupConfig> subscriptionGroupTable = new HashMap<>();
        public Map<String, Map<String, Integer>> forbiddenTable = new HashMap<>();
        public DataVersion dataVersion = new DataVersion();
    }
}
