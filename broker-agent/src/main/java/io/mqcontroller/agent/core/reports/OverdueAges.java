package io.mqcontroller.agent.core.reports;

import org.jspecify.annotations.NullMarked;

/** Says for how long the oldest due message of each of a master's services has been waiting. Whole seconds keep heartbeats alike. */
@NullMarked
public record OverdueAges(long timedMs, long delayedMs, long poppedMs, long transactionalMs) {
    /** Pop revival, the slowest service, works in rounds of up to 15 s. The report must reach an operator well within a minute. */
    private static final long REPORTED_FROM_MS = 30_000;

    public OverdueAges {
        timedMs = wholeSeconds(timedMs);
        delayedMs = wholeSeconds(delayedMs);
        poppedMs = wholeSeconds(poppedMs);
        transactionalMs = wholeSeconds(transactionalMs);
    }

    private static long wholeSeconds(long ms) {
        return Math.max(0, ms) / 1_000 * 1_000;
    }

    public boolean isProblem() {
        return Math.max(Math.max(timedMs, delayedMs), Math.max(poppedMs, transactionalMs)) >= REPORTED_FROM_MS;
    }

    public String text() {
        return "timed " + timedMs + " ms, delayed " + delayedMs + " ms, popped " + poppedMs + " ms, transactional "
                + transactionalMs + " ms";
    }
}
