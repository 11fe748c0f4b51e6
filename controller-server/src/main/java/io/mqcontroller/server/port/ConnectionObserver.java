package io.mqcontroller.server.port;

import io.mqcontroller.wire.CloseReason;

/** Counts what happens to the connections of one protocol. Called on event loops, often: implementations return at once. */
public interface ConnectionObserver {
    default void onConnectionOpened() {}

    default void onConnectionClosed() {}

    /** This side closed a connection. */
    default void onConnectionCut(CloseReason reason) {}
}
