package io.mqcontroller.proto.frame;

import java.io.IOException;

/** What came is not a frame. The connection can't be used any more; the message says why. */
public final class FrameException extends IOException {
    public FrameException(String message) {
        super(message);
    }
}
