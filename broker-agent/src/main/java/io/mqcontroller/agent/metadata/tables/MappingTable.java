package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.store.SyncedCopies;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.topic.TopicQueueMappingManager;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigAndMappingSerializeWrapper;
import org.apache.rocketmq.remoting.protocol.statictopic.TopicQueueMappingDetail;
import org.jspecify.annotations.NullMarked;

/** Adapts the queue mappings of static topics for replication. */
@NullMarked
final class MappingTable extends ConfigTable<TopicQueueMappingDetail> {
    private final TopicQueueMappingManager mappings;
    private final WholeTableRequest<TopicConfigAndMappingSerializeWrapper> whole = WholeTableRequest.ofTopics();

    MappingTable(BrokerController broker, SyncedCopies files) {
        super("topicQueueMapping", broker.getTopicQueueMappingManager(), files);
        mappings = broker.getTopicQueueMappingManager();
    }

    @Override
    public Map<String, TopicQueueMappingDetail> entries() {
        return mappings.getTopicQueueMappingTable();
    }

    @Override
    public void put(String key, String encoded) {
        entries().put(key, RemotingSerializable.fromJson(encoded, TopicQueueMappingDetail.class));
        advance(mappings.getDataVersion());
    }

    @Override
    public void remove(String key) {
        entries().remove(key);
        advance(mappings.getDataVersion());
    }

    @Override
    public CompletableFuture<Optional<Map<String, TopicQueueMappingDetail>>> fetch(MasterRequests master) {
        return whole.fetch(master).thenApply(all -> Optional.ofNullable(all.getTopicQueueMappingDetailMap()));
    }
}
