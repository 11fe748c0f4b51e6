/**
 * Replicates broker metadata from a master to its slaves. {@code BrokerTables} is the entry point.
 *
 * <p>Threads: each table, and the consumer offsets, have one on the master and one on a slave. Another rewrites RocketMQ's files.
 */
package io.mqcontroller.agent.rocketmq.tables;
