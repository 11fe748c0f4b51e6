/**
 * Enforces the write permit: before a message is stored, and again before it is acknowledged.
 *
 * <p>Threads: the request threads, event loops and background services of the broker.
 */
package io.mqcontroller.agent.clients.fencing;
