package io.mqcontroller.proto.frame;

import org.jspecify.annotations.NullMarked;

/** Reports what a channel's handler keeps of frames that are not complete yet, so that a port can bound the sum. On the event loop. */
@NullMarked
public interface InputBuffer {
    /** The capacity of the buffer, which can be far more than its unread bytes. */
    int heldBytes();

    /** How many of the application's frames the handler has completed. */
    default long framesRead() {
        return 0;
    }
}
