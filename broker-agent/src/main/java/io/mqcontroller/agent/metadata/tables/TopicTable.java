package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.compat.ConfigStorage;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.store.SyncedCopies;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.topic.TopicConfigManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigAndMappingSerializeWrapper;
import org.jspecify.annotations.NullMarked;

/** Adapts the topics for replication. */
@NullMarked
final class TopicTable extends ConfigTable<TopicConfig> {
    private final TopicConfigManager topics;
    private final BrokerController broker;
    private final WholeTableRequest<TopicConfigAndMappingSerializeWrapper> whole = WholeTableRequest.ofTopics();

    TopicTable(BrokerController broker, SyncedCopies files) {
        super("topics", broker.getTopicConfigManager(), files);
        topics = broker.getTopicConfigManager();
        this.broker = broker;
    }

    @Override
    public Map<String, TopicConfig> entries() {
        return topics.getTopicConfigTable();
    }

    @Override
    public void put(String key, String encoded) {
        StoreInternals.putTopic(topics, RemotingSerializable.fromJson(encoded, TopicConfig.class));
        ConfigStorage.write(topics, key);
        advance(topics.getDataVersion());
    }

    @Override
    public void remove(String key) {
        // A newer release has system topics that the master does not know.
        if (!TopicValidator.isSystemTopic(key)) {
            ConfigStorage.remove(topics, key);
            advance(topics.getDataVersion());
        }
    }

    @Override
    public CompletableFuture<Optional<Map<String, TopicConfig>>> fetch(MasterRequests master) {
        return whole.fetch(master).thenApply(all -> requireSome(all.getTopicConfigTable(), master));
    }

    @Override
    public Object fingerprint(TopicConfig topic) {
        return new ConfigTable.Instance(topic, 2 * topic.getTopicSysFlag() + (topic.isOrder() ? 1 : 0));
    }

    @Override
    public void onRestored() {
        broker.getReplicasManager().registerBrokerWhenRoleChange();
    }
}
