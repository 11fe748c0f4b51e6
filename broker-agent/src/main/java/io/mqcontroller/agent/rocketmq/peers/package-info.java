/**
 * Carries the lease questions of agents between the brokers of a group.
 *
 * <p>Threads: a small pool sends; an event loop of the broker receives.
 */
package io.mqcontroller.agent.rocketmq.peers;
