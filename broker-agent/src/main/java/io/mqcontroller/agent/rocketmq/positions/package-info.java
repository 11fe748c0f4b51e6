/**
 * Keeps the positions of the broker's own services consistent with its queues: the timer, the delay levels, the transaction check and
 * pop revival.
 */
@NullMarked
package io.mqcontroller.agent.rocketmq.positions;

import org.jspecify.annotations.NullMarked;
