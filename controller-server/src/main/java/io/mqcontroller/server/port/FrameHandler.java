package io.mqcontroller.server.port;

import io.mqcontroller.wire.CloseReason;

/** Serves the frames of one connection. Called on the connection's event loop, which it must not block. */
public interface FrameHandler<F> {
    /**
     * The connection is open, and nothing was read from it yet.
     *
     * @param connection through which the handler answers
     */
    void onOpened(ServedConnection<F> connection);

    /** How long the frame, and all behind it, must wait; it is then read and asked about again. 0: it is served now. */
    default long throttleMs(F frame) {
        return 0;
    }

    /** @return whether the frame was a valid and permitted request; the first one makes the connection trusted */
    boolean serve(F frame);

    /** Why a connection is closed that sends no valid request in time. */
    CloseReason reasonWithoutRequest();

    /** The connection is gone. Not called if it never was trusted. */
    void onClosed();
}
