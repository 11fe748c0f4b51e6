package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.metadata.tables.BrokerTables;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Connects the replication of queues to the broker's client and its metadata. */
public record BrokerQueueHost(Peers peers, BrokerTables tables) implements QueueHost {
    /** The first response of a master reads two entries of every queue. */
    private static final long TIMEOUT_MS = 5_000;

    @Override
    public RemotingCommand call(String address, RemotingCommand request) throws Exception {
        return Peers.await(peers.call(address, request, TIMEOUT_MS));
    }

    @Override
    public void refreshTopic(String topic, long position) {
        tables.refreshTopic(topic, position);
    }

    @Override
    public boolean hasAllTopics() {
        return tables.complete();
    }

    @Override
    public void rewindConsumers(QueueId queue) {
        tables.rewindConsumers(queue.topic(), queue.number());
    }
}
