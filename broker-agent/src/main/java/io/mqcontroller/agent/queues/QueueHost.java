package io.mqcontroller.agent.queues;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Provides what the replication of queues needs from the broker around the store. */
public interface QueueHost {
    /** Sends a request to another replica, and blocks until the response arrives. */
    RemotingCommand call(String address, RemotingCommand request) throws Exception;

    /**
     * Makes a slave's configuration of a topic at least as new as the message at this position. Blocks for a bounded time, and returns
     * without it if no master responds.
     */
    void refreshTopic(String topic, long position);

    /** Whether a slave has had all topics of the master that it follows. */
    boolean hasAllTopics();

    /** Moves all consumers of a queue that begins again to its start, or they would skip its first messages. */
    void rewindConsumers(QueueId queue);
}
