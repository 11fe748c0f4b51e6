package io.mqcontroller.shared.net;

import org.jspecify.annotations.NullMarked;

/** Names the outcome of an attempt to connect to a port. */
@NullMarked
public enum PortState {
    OPEN,
    /** The machine has responded that the port is closed. */
    REFUSED,
    /** The machine has not responded in time, or there is no route to it. */
    UNREACHABLE,
    /** The attempt has failed locally, for instance at the name lookup. */
    UNKNOWN
}
