package io.mqcontroller.controller.history;

/** Allows a burst of events, and then one in each interval. */
final class TokenBucket {
    private final int burst;
    private final long intervalMs;
    private long fullAtMs = Long.MIN_VALUE;

    TokenBucket(int burst, long intervalMs) {
        this.burst = burst;
        this.intervalMs = intervalMs;
    }

    /** The limit for one replica or controller, whose condition may flap. */
    static TokenBucket forOneSubject() {
        return new TokenBucket(10, 60_000);
    }

    boolean tryTake(long nowMs) {
        long afterMs = Math.max(fullAtMs, nowMs) + intervalMs;
        if (afterMs - nowMs > burst * intervalMs) {
            return false;
        }
        fullAtMs = afterMs;
        return true;
    }

    boolean isFull(long nowMs) {
        return nowMs >= fullAtMs;
    }
}
