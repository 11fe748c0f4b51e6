/**
 * Owns the connections of the replication port, and their TLS. RocketMQ's replication protocol runs unchanged inside it. A connection is
 * set up by a thread that may wait, and then read and written by RocketMQ's threads, which may not.
 */
package io.mqcontroller.agent.peers.tls;
