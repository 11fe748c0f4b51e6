package io.mqcontroller.agent.jobs;

import org.jspecify.annotations.NullMarked;

/**
 * Backs off from a short pause to the usual one, until the first success. An unmodified broker rejects its slaves until its
 * promotion has finished. For one thread.
 */
@NullMarked
public final class FirstRetries {
    private static final long NO_LIMIT_MS = Integer.MAX_VALUE;

    private long limitMs = 16;

    public long nextPauseMs(long usualMs) {
        limitMs = Math.min(NO_LIMIT_MS, limitMs + limitMs / 4);
        return Math.min(usualMs, limitMs);
    }

    public void onSuccess() {
        limitMs = NO_LIMIT_MS;
    }
}
