/**
 * Lets those polling services of RocketMQ rest that the agent changes in no other way. The timer, the delay levels and pop revival rest in
 * their own packages. {@link io.mqcontroller.agent.services.resting.RestingServices} is the entry point.
 */
@NullMarked
package io.mqcontroller.agent.services.resting;

import org.jspecify.annotations.NullMarked;
