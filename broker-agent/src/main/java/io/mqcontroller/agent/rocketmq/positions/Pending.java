package io.mqcontroller.agent.rocketmq.positions;

import org.jspecify.annotations.NullMarked;

/**
 * Names the first position of the commit log that a service still needs.
 *
 * @param cause the message there, as a phrase
 * @param untilWallMs when the service will act on it; 0: as soon as it can
 */
@NullMarked
record Pending(long logPosition, String cause, long untilWallMs) {
    static final Pending NONE = new Pending(Long.MAX_VALUE, "nothing", 0);

    static Pending timed(long logPosition, long untilWallMs) {
        return new Pending(logPosition, "a timed message", untilWallMs);
    }

    Pending orEarlier(Pending other) {
        return other.logPosition < logPosition ? other : this;
    }
}
