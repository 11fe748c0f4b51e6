/**
 * Replicates the commit log and switches the store between the roles of master and slave. Needs a store, but no broker.
 *
 * <p>Threads: the switch thread of the agent changes roles; the replication threads of RocketMQ call everything else.
 */
package io.mqcontroller.agent.rocketmq.replication;
