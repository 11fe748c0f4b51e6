/**
 * Takes each request of a client from its arrival to its response. {@link io.mqcontroller.agent.clients.Dispatcher} lists the stages, and
 * the subpackages implement them.
 *
 * <p>Threads: the sockets' threads, the broker's request threads, and those of sends.
 */
package io.mqcontroller.agent.clients;
