/**
 * Replicates the commit log, and decides when a write is confirmed. Needs a store, but no broker.
 *
 * <p>Threads: the agent's switch thread changes roles; the replication threads of RocketMQ call everything else.
 */
package io.mqcontroller.agent.replication;
