package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.decide.GroupHealth;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates a replica's wall clock from its heartbeats. A delayed heartbeat would make that clock look behind. The two monotonic clocks
 * show the delay, relative to the fastest recent heartbeat. So a delay is never taken for a step of the wall clock, and a step shows in
 * the next heartbeat.
 */
@NullMarked
final class ReplicaClock {
    /** The fastest heartbeat is forgotten after two windows, because monotonic clocks drift, and stop while a machine is suspended. */
    private static final long WINDOW_MS = 30_000;

    /** The first heartbeats may all have waited in a queue. */
    private static final long KNOWN_AFTER_MS = 2_000;

    private static final int MIN_HEARTBEATS = 3;

    private long lastMonotonicMs = Long.MAX_VALUE;
    private long windowBeganMs;
    private int heartbeats;
    private boolean known;

    /** The least difference between the arrival and the sender's monotonic time, in this window and in the one before. */
    private long transitMs;

    private long earlierTransitMs;

    /** What the replica's wall clock showed when the leader's monotonic clock was 0. */
    private long originMs;

    /** @param arrivedMs by the leader's monotonic clock */
    void observe(long wallMs, long monotonicMs, long arrivedMs) {
        if (monotonicMs < lastMonotonicMs) {
            // The first heartbeat, or one after a reboot.
            known = false;
            beginWindow(Long.MAX_VALUE, arrivedMs);
        } else if (heartbeats >= MIN_HEARTBEATS && arrivedMs - windowBeganMs >= WINDOW_MS) {
            beginWindow(transitMs, arrivedMs);
        }
        lastMonotonicMs = monotonicMs;
        heartbeats++;
        known |= heartbeats >= MIN_HEARTBEATS && arrivedMs - windowBeganMs >= KNOWN_AFTER_MS;
        transitMs = Math.min(transitMs, arrivedMs - monotonicMs);
        originMs = wallMs - (monotonicMs + Math.min(transitMs, earlierTransitMs));
    }

    private void beginWindow(long earlierMs, long nowMs) {
        earlierTransitMs = earlierMs;
        transitMs = Long.MAX_VALUE;
        windowBeganMs = nowMs;
        heartbeats = 0;
    }

    void forget() {
        known = false;
        lastMonotonicMs = Long.MAX_VALUE;
    }

    boolean differsFrom(ReplicaClock other) {
        return known && other.known && Math.abs(originMs - other.originMs) > GroupHealth.MAX_CLOCK_SKEW_MS;
    }

    /** By how much it is ahead of a wall clock with this origin; empty if that is not known yet. */
    OptionalLong offsetFrom(long otherOriginMs) {
        return known ? OptionalLong.of(originMs - otherOriginMs) : OptionalLong.empty();
    }
}
