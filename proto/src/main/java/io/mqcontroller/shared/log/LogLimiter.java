package io.mqcontroller.shared.log;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the log lines about events that can come as often as a client likes, or for all groups at once. Metrics count every event.
 * For any thread.
 */
public final class LogLimiter {

    private final int lines;
    private final long intervalMs;

    /** When each line of the last interval was logged, by its reason. */
    private final Map<Object, Long> logged = new HashMap<>();

    private long skipped;

    public LogLimiter(int lines, long intervalMs) {
        this.lines = lines;
        this.intervalMs = intervalMs;
    }

    /** Whether the event that has just happened may be logged. */
    public boolean admits() {
        return admits(new Object());
    }

    /** The same, but each reason gets one line in an interval, so that a frequent one hides no other. */
    public boolean admits(Object reason) {
        return admits(reason, System.nanoTime() / 1_000_000);
    }

    /** The same by the caller's monotonic clock. */
    public synchronized boolean admits(Object reason, long nowMs) {
        logged.values().removeIf(atMs -> nowMs - atMs >= intervalMs);
        if (logged.size() < lines && logged.putIfAbsent(reason, nowMs) == null) {
            return true;
        }
        skipped++;
        return false;
    }

    /** How many events got no line since the last call. It belongs into the next line. */
    public synchronized long takeSkipped() {
        long taken = skipped;
        skipped = 0;
        return taken;
    }
}
