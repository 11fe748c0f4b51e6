/**
 * Keeps a slave's consume queues equal to its master's. Equal commit logs are not enough for that: the log holds neither the type of a
 * queue, nor its deletion, nor its end after its messages have expired.
 * {@link io.mqcontroller.agent.rocketmq.queues.ReplicatedQueues} is the entry point.
 *
 * <p>In this package an offset counts the messages of a queue, and a position counts the bytes of the commit log.
 *
 * <p>Threads: a slave compares and rebuilds on one thread for each master that it follows. A master responds on one thread. The start
 * of a queue is handled on RocketMQ's dispatcher thread.
 */
package io.mqcontroller.agent.rocketmq.queues;
