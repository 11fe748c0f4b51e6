package io.mqcontroller.agent.metadata;

import org.jspecify.annotations.NullMarked;

/** Spaces the copies of a whole table: once a second, or less often if they take long, so that they keep no broker busy. */
@NullMarked
public final class CopyPace {
    private static final long PERIOD_MS = 1_000;

    /** The time from one copy to the next is at least this many times as long as a copy. */
    private static final int REST = 20;

    private long dueMs = Long.MIN_VALUE;
    private long lastTookMs;

    /** 0: a copy is due. */
    public long dueInMs(long nowMs) {
        return dueMs <= nowMs ? 0 : dueMs - nowMs;
    }

    public void onCopied(long beganMs, long nowMs) {
        // A single slow copy, such as the first in a new JVM, says nothing about the size of the table.
        dueMs = beganMs + Math.max(PERIOD_MS, REST * Math.min(nowMs - beganMs, lastTookMs));
        lastTookMs = nowMs - beganMs;
    }
}
