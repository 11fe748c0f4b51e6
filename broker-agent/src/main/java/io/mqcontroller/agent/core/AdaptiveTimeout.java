package io.mqcontroller.agent.core;

import org.jspecify.annotations.NullMarked;

/** Adapts a timeout to its false alarms: each doubles it, and each calm period halves it again. */
@NullMarked
final class AdaptiveTimeout {
    private final long minMs;
    private final long maxMs;
    private final long calmMs;
    private long raisedToMs;
    private long raisedAtMs;

    AdaptiveTimeout(long minMs, long maxMs, long calmMs) {
        this.minMs = minMs;
        this.maxMs = Math.max(minMs, maxMs);
        this.calmMs = calmMs;
    }

    long ms(long nowMs) {
        return Math.max(minMs, raisedToMs >> Math.clamp((nowMs - raisedAtMs) / calmMs, 0, Long.SIZE - 1));
    }

    void onFalseAlarm(long nowMs) {
        raisedToMs = Math.min(maxMs, 2 * ms(nowMs));
        raisedAtMs = nowMs;
    }
}
