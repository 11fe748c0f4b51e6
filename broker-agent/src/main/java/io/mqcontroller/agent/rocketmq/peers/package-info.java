/**
 * Carries requests between the brokers of a group, and runs the loops in which a slave follows its master.
 *
 * <p>Threads: one for each loop; a small pool sends lease requests; an event loop of the broker receives.
 */
package io.mqcontroller.agent.rocketmq.peers;
