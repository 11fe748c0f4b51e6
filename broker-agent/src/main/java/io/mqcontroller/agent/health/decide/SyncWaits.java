package io.mqcontroller.agent.health.decide;

import java.util.ArrayDeque;
import java.util.Deque;

/** Measures how long the end of the commit log waits for its sync. That is what a send waits for, on whichever volume the log lies. */
public final class SyncWaits {
    /** Half of a producer's default timeout. */
    private static final long LONG_WAIT_MS = 1_500;

    private static final long SLOW_AFTER_MS = 6_000;
    private static final long RECENT_MS = 10_000;

    /** A single stall that has ended says nothing about the next sync. */
    private static final int REPEATED = 2;

    private record Wait(long endedMs, long tookMs) {}

    private final Deque<Wait> recent = new ArrayDeque<>();
    private long markedOffset;
    private long markedMs;
    private boolean waiting;
    private long waitingMs;

    /** The long waits since the last short one, and their sum. */
    private int longWaits;

    private long longWaitsMs;

    public void observe(long logEnd, long syncedOffset, long nowMs) {
        recent.removeIf(wait -> nowMs - wait.endedMs() > RECENT_MS);
        if (waiting && syncedOffset < markedOffset && logEnd >= markedOffset) {
            waitingMs = nowMs - markedMs;
            return;
        }
        // Only the time until the previous sample counts, so a pause of this process is not taken for a slow disk.
        if (waitingMs > 0) {
            recent.addLast(new Wait(nowMs, waitingMs));
        }
        if (waitingMs >= LONG_WAIT_MS) {
            longWaits++;
            longWaitsMs += waitingMs;
        } else if (waiting || recent.isEmpty() || (logEnd != markedOffset && syncedOffset >= logEnd)) {
            longWaits = 0;
            longWaitsMs = 0;
        }
        waiting = syncedOffset < logEnd;
        waitingMs = 0;
        markedOffset = logEnd;
        markedMs = nowMs;
    }

    public boolean isSlow() {
        return longWaitsMs + waitingMs >= SLOW_AFTER_MS && (longWaits >= REPEATED || waiting);
    }

    /** The longest wait of the last 10 s. */
    public long longestMs() {
        return recent.stream().mapToLong(Wait::tookMs).reduce(waitingMs, Math::max);
    }
}
