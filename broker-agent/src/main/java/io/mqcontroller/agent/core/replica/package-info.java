/** Holds the values that the agent's runtime and its broker exchange, such as roles and log positions. They are internal. Pure. */
package io.mqcontroller.agent.core.replica;
