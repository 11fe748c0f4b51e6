/**
 * Starts and stops a broker with its agent, and wires the other packages in the order of that start. It changes nothing of RocketMQ: it
 * extends {@code BrokerController}, and puts parts of its own in the places of RocketMQ's.
 * {@link io.mqcontroller.agent.boot.AgentAssembly} is the entry point.
 *
 * <p>Threads: the main thread starts the broker; the agent's threads call {@link io.mqcontroller.agent.boot.RocketMqBrokerReplica}.
 */
package io.mqcontroller.agent.boot;
