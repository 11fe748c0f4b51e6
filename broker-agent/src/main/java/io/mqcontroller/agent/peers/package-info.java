/** Carries requests between the brokers of a group: {@link io.mqcontroller.agent.peers.Peers} sends them all. */
package io.mqcontroller.agent.peers;
