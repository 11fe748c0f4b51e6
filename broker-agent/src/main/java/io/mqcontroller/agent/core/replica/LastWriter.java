package io.mqcontroller.agent.core.replica;

import org.jspecify.annotations.NullMarked;

/**
 * Names the broker that stored the last message of a commit log from before controller mode, and so was master then.
 *
 * @param address {@code host:port}, as the message has it
 * @param isThisBroker whether this broker stores its messages under that address
 */
@NullMarked
public record LastWriter(String address, boolean isThisBroker) {}
