/**
 * Replicates what a broker keeps beside its commit log and its queues. This package has what tables and consumer offsets share: the
 * {@link io.mqcontroller.agent.metadata.Follower}, its requests to the master, and the ledger of slaves.
 *
 * <p>Threads: none of its own. Each table, and the consumer offsets, have one job on the master and one on a slave.
 */
package io.mqcontroller.agent.metadata;
