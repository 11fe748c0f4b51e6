/**
 * Tracks, stores and encodes the changes of broker metadata, without RocketMQ's classes. To replicate another table, implement
 * {@link io.mqcontroller.agent.tables.Table} and pass it to {@code BrokerTables.replicate}.
 *
 * <p>Threads: those of the caller.
 */
package io.mqcontroller.agent.tables;
