package io.mqcontroller.agent.core;

import org.jspecify.annotations.NullMarked;

/**
 * Describes a client's request that a master had read, but not answered, when it exited.
 *
 * @param number the client's own, which is unique in its process
 * @param ageMs since the master has read it
 * @param session identifies the client's process by its heartbeat; 0 if that is unknown or ambiguous
 * @param sender the same by its sends
 * @param queueOffset where a pull continues
 */
@NullMarked
public record LostCall(Kind kind, int number, long ageMs, long session, long sender, long queueOffset) {
    /** RocketMQ's clients wait no longer for any call. */
    public static final long MAX_AGE_MS = 30_000;

    /** {@code LostCall.Kind} in {@code controller.proto} has the same names. */
    public enum Kind {
        PULL,
        POP,
        POP_NOTICE,
        /** Anything but a long poll. */
        OTHER
    }
}
