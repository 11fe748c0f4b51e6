package io.mqcontroller.agent.replication;

/** Switches off a part of the replication of queues on a {@link StoreReplica}. With all of them it behaves as an unmodified broker. */
public enum QueueMutant {
    /** The slave takes its queues for equal without a response from the master. */
    NO_COMPARISON,
    /** The agent sees a message only after RocketMQ has dispatched it. */
    NO_QUEUE_START,
    /** The slave builds a queue without the topic's attributes. */
    NO_TOPIC_REFRESH,
    /** Consumers keep their offsets in a queue that begins again. */
    NO_REWIND,
    /** The master confirms a deletion without its slaves. */
    NO_DELETION_WAIT
}
