package io.mqcontroller.it.delivery;

import java.util.Locale;

/** Lists what can go wrong with a message. */
public enum Check {
    /** The application got an exception, or another status than {@code SEND_OK}. */
    FAILED_SEND,
    /** An acknowledged message did not reach a consumer group, or is no longer stored. */
    LOST,
    /** A consumer group processed a message more than once. */
    REPEATED,
    /** An ordered message was first processed after a later one of its queue. */
    REORDERED,
    /** Both orderly consumers were processing messages of one queue. */
    HELD_CONCURRENTLY,
    /** A message was delivered that was rolled back or never sent. */
    PHANTOM;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
