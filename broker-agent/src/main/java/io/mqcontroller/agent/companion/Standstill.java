package io.mqcontroller.agent.companion;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tells a hung process from a slow one, by what another process sees of it. A process that a signal has stopped shows that in its state.
 * Any other must be silent and idle for longer: a garbage collection uses the CPU, and a starved process has a thread that is ready to run.
 */
final class Standstill {
    /** The least silence of a stopped process. A shorter stop passes unnoticed. */
    static final long STOPPED_MS = 3 * Pulse.BEAT_MS;

    /** How often a silent process is examined. */
    static final long LOOK_MS = 50;

    /** The silence after which the process is examined. It takes two looks to find a stop. */
    private static final long FIRST_LOOK_MS = STOPPED_MS - LOOK_MS;

    /** The least silence of a process that is not stopped. */
    static final long SHORTEST_MS = 600;

    /** A lease is over not much later. */
    private static final long LONGEST_MS = 1_500;

    /** How often a resting pulse is checked. */
    private static final long RESTING_LOOK_MS = 500;

    /** A companion that looks this much later than it meant to has stood still itself. */
    private static final long LATE_MS = 2 * LOOK_MS;
    /** Processor time that a process may seem to have used while it stood still: it is counted in steps of 10 ms. */
    private static final long NO_TIME_MS = 20;

    private static final long REMEMBERED_MS = 600_000;
    private static final long UNKNOWN = -1;

    private final BooleanSupplier isStopped;
    private final LongSupplier processorMs;
    private final BooleanSupplier waitsForCpu;
    private long dueMs = Long.MIN_VALUE / 2;
    private long beatMs = Pulse.RESTING;
    private long sinceMs;
    private long usedMs = UNKNOWN;
    private long usedAtStopMs = UNKNOWN;
    private long passedMs;
    private long passedAtMs;

    /** @param processorMs what the process has used of the processor's time */
    Standstill(BooleanSupplier isStopped, LongSupplier processorMs, BooleanSupplier waitsForCpu) {
        this.isStopped = isStopped;
        this.processorMs = processorMs;
        this.waitsForCpu = waitsForCpu;
    }

    /** When to {@link #look} next. */
    long dueMs() {
        return dueMs;
    }

    /** Returns whether the process whose last beat was at that time hangs. */
    boolean look(long nowMs, long lastBeatMs) {
        boolean late = nowMs - dueMs > LATE_MS;
        if (late || lastBeatMs != beatMs) {
            if (!late && usedMs != UNKNOWN) {
                remember(nowMs);
            }
            beatMs = lastBeatMs;
            sinceMs = late ? nowMs : lastBeatMs;
            usedMs = UNKNOWN;
            usedAtStopMs = UNKNOWN;
        }
        if (beatMs == Pulse.RESTING) {
            dueMs = nowMs + RESTING_LOOK_MS;
            return false;
        }
        if (nowMs - sinceMs < FIRST_LOOK_MS) {
            dueMs = sinceMs + FIRST_LOOK_MS;
            return false;
        }
        dueMs = nowMs + LOOK_MS;
        if (hasStayedStopped()) {
            return true;
        }
        if (usedMs == UNKNOWN) {
            usedMs = processorMs.getAsLong();
            return false;
        }
        return nowMs - sinceMs >= neededMs(nowMs)
                && processorMs.getAsLong() - usedMs <= NO_TIME_MS
                && !waitsForCpu.getAsBoolean();
    }

    /** A tool that limits CPU time stops a process again and again, but the process works in between. */
    private boolean hasStayedStopped() {
        long beforeMs = usedAtStopMs;
        usedAtStopMs = isStopped.getAsBoolean() ? processorMs.getAsLong() : UNKNOWN;
        return usedAtStopMs != UNKNOWN && usedAtStopMs == beforeMs;
    }

    /** If the broker recently paused and recovered, it gets twice that pause. */
    private long neededMs(long nowMs) {
        boolean recently = nowMs - passedAtMs < REMEMBERED_MS;
        return Math.min(LONGEST_MS, Math.max(SHORTEST_MS, recently ? 2 * passedMs : 0));
    }

    private void remember(long nowMs) {
        long stoodMs = nowMs - sinceMs;
        if (stoodMs < neededMs(nowMs) && (stoodMs >= passedMs || nowMs - passedAtMs >= REMEMBERED_MS)) {
            passedMs = stoodMs;
            passedAtMs = nowMs;
        }
    }
}
