package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.peers.Peer;
import io.mqcontroller.agent.rocketmq.tables.BrokerTables;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Connects the replication of queues to the broker's client and its metadata. */
public record BrokerQueueHost(Supplier<RemotingClient> client, BrokerTables tables) implements QueueHost {
    /** The first response of a master reads two entries of every queue. */
    private static final long TIMEOUT_MS = 5_000;

    @Override
    public RemotingCommand call(String address, RemotingCommand request) throws Exception {
        return new Peer(client.get(), address, TIMEOUT_MS).call(request);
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
