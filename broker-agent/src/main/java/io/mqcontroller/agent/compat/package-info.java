/**
 * Holds what depends on the release of RocketMQ: the supported range, the table of what the agent needs, access to private members, and
 * workarounds. Each workaround names the releases that need it.
 *
 * <p>Threads: the table is resolved once, on the main thread; a workaround runs on the RocketMQ thread that it corrects.
 */
package io.mqcontroller.agent.compat;
