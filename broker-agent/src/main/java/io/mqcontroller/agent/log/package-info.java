/**
 * Reads ranges of a replica's commit log, its own or another replica's, and makes a slave's log agree with its master's
 * before it copies.
 *
 * <p>Threads: RocketMQ's thread that copies the log cuts it; tasks that wait for another broker have a thread of their
 * own.
 */
package io.mqcontroller.agent.log;
