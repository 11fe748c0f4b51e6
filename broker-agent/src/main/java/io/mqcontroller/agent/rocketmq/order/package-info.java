/**
 * Replicates which consumer may read what: queue locks, unacknowledged FIFO messages and Lite subscriptions.
 *
 * <p>Threads: the request threads of the broker, the thread of role switches, and the jobs of the replicated tables.
 */
@NullMarked
package io.mqcontroller.agent.rocketmq.order;

import org.jspecify.annotations.NullMarked;
