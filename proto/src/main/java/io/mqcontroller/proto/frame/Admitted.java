package io.mqcontroller.proto.frame;

import io.netty.channel.Channel;

/** Pipeline event that lifts the limits of a new connection: its client has authenticated, or does not have to. */
public enum Admitted {
    EVENT;

    /** Tells all handlers of the channel. On its event loop. */
    public static void fire(Channel channel) {
        channel.pipeline().fireUserEventTriggered(EVENT);
    }
}
