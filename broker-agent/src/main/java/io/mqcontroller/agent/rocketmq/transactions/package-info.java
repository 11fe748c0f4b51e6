/** Asks producers for the outcomes of open transactions, on the thread of RocketMQ's transaction check. */
@NullMarked
package io.mqcontroller.agent.rocketmq.transactions;

import org.jspecify.annotations.NullMarked;
