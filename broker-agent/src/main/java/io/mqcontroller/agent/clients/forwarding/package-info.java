/**
 * Forwards the requests of clients to the master when they still reach a broker that has lost the role.
 *
 * <p>Threads: the request threads of the broker, and the relay's thread.
 */
package io.mqcontroller.agent.clients.forwarding;
