/** Reads RocketMQ's requests: the kind of each code, the fields of a send, and the policy for the client that has sent it. */
package io.mqcontroller.agent.clients.requests;
