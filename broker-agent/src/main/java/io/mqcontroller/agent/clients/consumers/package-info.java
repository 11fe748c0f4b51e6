/**
 * Carries consumers through a change of master: their claims on queues, their long polls and their notices. Also moves those back that
 * have read messages which a new master lacks.
 *
 * <p>Threads: RocketMQ's request threads.
 */
package io.mqcontroller.agent.clients.consumers;
