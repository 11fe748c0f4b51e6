/**
 * Drives {@link io.mqcontroller.agent.core.AgentCore} inside a broker, which it knows only as a
 * {@link io.mqcontroller.agent.runtime.BrokerReplica}. It has the threads, the connection to the controllers, the identity file and the
 * agent's keys.
 *
 * <p>Threads: {@code mqagent} owns the core, and waits only for its mailbox. {@code mqagent-switch} carries out role changes, and
 * {@code mqagent-controller-in} and {@code -out} serve the one connection to a controller.
 */
package io.mqcontroller.agent.runtime;
