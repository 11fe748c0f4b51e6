package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.rocketmq.forwarding.ConfirmedChanges;
import io.mqcontroller.agent.rocketmq.queues.ReplicatedQueues;
import io.mqcontroller.agent.rocketmq.replication.ConfirmedHaService;
import io.mqcontroller.agent.rocketmq.tables.BrokerTables;
import io.mqcontroller.agent.tables.TableFeed;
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
