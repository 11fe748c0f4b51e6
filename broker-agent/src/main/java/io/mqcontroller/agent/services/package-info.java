/**
 * Keeps the positions of the broker's own services consistent with its queues: the timer, the delay levels, the transaction check and pop
 * revival. {@link io.mqcontroller.agent.services.ServicePositions} is the entry point.
 */
@NullMarked
package io.mqcontroller.agent.services;

import org.jspecify.annotations.NullMarked;
