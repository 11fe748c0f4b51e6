/** Moves consumers back that have read messages which a new master lacks. Runs on RocketMQ's request threads. */
@NullMarked
package io.mqcontroller.agent.rocketmq.consumers;

import org.jspecify.annotations.NullMarked;
