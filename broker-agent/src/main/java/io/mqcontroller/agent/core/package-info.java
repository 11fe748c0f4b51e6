/**
 * Decides the agent's roles and leases as a pure state machine: {@code step(now, event) -> actions}. It has no thread, clock, file or
 * socket, so the code that runs inside a broker also runs in the simulation.
 */
package io.mqcontroller.agent.core;
