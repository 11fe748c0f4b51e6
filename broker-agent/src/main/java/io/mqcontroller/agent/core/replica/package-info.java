/**
 * Holds the values that the agent's runtime and its broker exchange, such as roles, log positions and the
 * {@link io.mqcontroller.agent.core.replica.WritePermit}. They are internal. Pure.
 */
package io.mqcontroller.agent.core.replica;
