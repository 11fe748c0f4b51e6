/**
 * Replicates broker metadata from a master to its slaves. {@code BrokerTables} is the entry point.
 *
 * <p>Threads: none of its own. Each table, and the consumer offsets, have one job on the master and one on a slave.
 */
package io.mqcontroller.agent.rocketmq.tables;
