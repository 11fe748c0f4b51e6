/**
 * Switches a store between master and slave. {@link io.mqcontroller.agent.role.StoreRoleSwitch} has the order of the steps, and
 * {@link io.mqcontroller.agent.role.ReplicatedStates} the order of the kinds of state beside the commit log.
 *
 * <p>Threads: the agent's switch thread.
 */
package io.mqcontroller.agent.role;
