package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.clients.ConfirmedChanges;
import io.mqcontroller.agent.metadata.tables.BrokerTables;
import io.mqcontroller.agent.metadata.tables.TableFeed;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.broker.BrokerController;
import org.jspecify.annotations.NullMarked;

/** Gives {@link ConfirmedChanges} the state of a RocketMQ broker. */
@NullMarked
record ChangedState(
        BrokerController broker, BrokerTables tables, ReplicatedQueues queues, ConfirmedHaService replication)
        implements ConfirmedChanges.Broker {
    @Override
    public List<TableFeed> feedsOf(Set<String> names) {
        return tables.feedsOf(names);
    }

    @Override
    public long storeDeletions() throws IOException {
        return queues.storeDeletions();
    }

    @Override
    public boolean isAllAck() {
        return broker.getMessageStoreConfig().isAllAckInSyncStateSet();
    }

    @Override
    public boolean isMaster() {
        return tables.leads();
    }

    @Override
    public boolean withholds() {
        return replication.commitRule().withholds();
    }

    @Override
    public long offsetOf(String group, String topic, int queue) {
        return broker.getConsumerOffsetManager().queryOffset(group, topic, queue);
    }
}
