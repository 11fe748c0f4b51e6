/**
 * Keeps a slave's consume queues equal to its master's. Equal commit logs are not enough for that: the log holds neither the type of a
 * queue, nor its deletion, nor its end after its messages have expired. {@link io.mqcontroller.agent.queues.follow.ReplicatedQueues} is
 * the entry point.
 *
 * <p>Threads: a slave compares and rebuilds in one job for each master that it follows, and a master responds in one.
 */
package io.mqcontroller.agent.queues.follow;
