/**
 * Replicates topics, groups, users, ACLs and the other tables from a master to its slaves.
 * {@link io.mqcontroller.agent.metadata.tables.BrokerTables} is the entry point. To replicate another table, implement
 * {@link io.mqcontroller.agent.metadata.tables.Table} and pass it to {@code BrokerTables.replicate}.
 */
package io.mqcontroller.agent.metadata.tables;
