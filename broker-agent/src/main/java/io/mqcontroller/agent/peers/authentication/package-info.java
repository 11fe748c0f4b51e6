/**
 * Decides which connections may act as a replica of this group: on the client ports, for requests between agents, and on the
 * replication port.
 *
 * <p>Threads: the broker's request processors; one thread per replication connection until it is accepted; a slave's replication thread.
 */
package io.mqcontroller.agent.peers.authentication;
