package io.mqcontroller.server.port;

import io.netty.channel.Channel;

/** Stops reading from a connection while any obstacle is set. Used on the connection's event loop only. */
final class Backpressure {
    /** A reason not to read. */
    enum Obstacle {
        /** The other side does not read its answers. */
        NOT_WRITABLE,
        /** Too many requests wait for their answer. */
        TOO_MANY_IN_FLIGHT,
        /** The controller refused a request because it has too much to do. */
        OVERLOAD,
        /** The next request has to wait because of failed authentications. */
        THROTTLED
    }

    private final Channel channel;
    private int obstacles;

    Backpressure(Channel channel) {
        this.channel = channel;
    }

    boolean isOpen() {
        return obstacles == 0;
    }

    void add(Obstacle obstacle) {
        obstacles |= 1 << obstacle.ordinal();
        channel.config().setAutoRead(false);
    }

    /** @return true if this opened the gate */
    boolean remove(Obstacle obstacle) {
        boolean wasOpen = isOpen();
        obstacles &= ~(1 << obstacle.ordinal());
        if (wasOpen || !isOpen()) {
            return false;
        }
        channel.config().setAutoRead(true);
        return true;
    }
}
