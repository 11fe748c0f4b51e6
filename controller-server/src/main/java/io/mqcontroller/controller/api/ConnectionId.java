package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.Origin;
import java.util.Objects;

/**
 * Identifies a connection of this process; a number is never reused while the process runs.
 *
 * @param host of the broker or tool at the other end, or "" for an agent; not compared by {@link #equals}
 * @param origin of the request that comes with this id; not compared either
 */
public record ConnectionId(long value, String host, Origin origin) {
    public ConnectionId {
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(origin, "origin");
    }

    public ConnectionId(long value, String host) {
        this(value, host, Origin.INTERNAL);
    }

    public ConnectionId(long value) {
        this(value, "");
    }

    /** The same connection, for a request with this origin: trust and credentials may change while it is open. */
    public ConnectionId from(Origin now) {
        return now.equals(origin) ? this : new ConnectionId(value, host, now);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConnectionId id && id.value == value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }
}
