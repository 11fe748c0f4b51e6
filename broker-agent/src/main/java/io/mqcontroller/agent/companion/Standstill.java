package io.mqcontroller.agent.companion;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tells a process that stands still from one that is slow, by what another process sees of it. One that collects garbage uses the
 * processor; one that gets no processor time at all has a thread that is ready to run.
 */
final class Standstill {
    /** How often to look. */
    static final long LOOK_MS = 50;

    /** Shorter ones pass unnoticed. */
    static final long SHORTEST_MS = 600;

    /** A lease is over not much later. */
    private static final long LONGEST_MS = 1_500;
    /** A companion that looks later than this has stood still itself. */
    private static final long LATE_MS = 3 * LOOK_MS;
    /** Processor time that a process may seem to have used while it stood still: it is counted in steps of 10 ms. */
    private static final long NO_TIME_MS = 20;

    private static final long REMEMBERED_MS = 600_000;

    private final LongSupplier processorMs;
    private final BooleanSupplier waitsForCpu;
    private long lookedMs = Long.MIN_VALUE / 2;
    private long beats = -1;
    private long sinceMs;
    private long usedMs;
    private long passedMs;
    private long passedAtMs;

    /** @param processorMs what the process has used of the processor's time */
    Standstill(LongSupplier processorMs, BooleanSupplier waitsForCpu) {
        this.processorMs = processorMs;
        this.waitsForCpu = waitsForCpu;
    }

    /** Whether the process that has shown this number of beats stands still. */
    boolean look(long nowMs, long beatsNow) {
        boolean late = nowMs - lookedMs > LATE_MS;
        boolean beginsAnew = late || beatsNow != beats;
        if (beginsAnew && !late) {
            remember(nowMs);
        }
        boolean begins = lookedMs == sinceMs;
        lookedMs = nowMs;
        if (beginsAnew) {
            beats = beatsNow;
            sinceMs = nowMs;
            return false;
        }
        if (begins) {
            usedMs = processorMs.getAsLong();
        }
        return nowMs - sinceMs >= neededMs(nowMs)
                && processorMs.getAsLong() - usedMs <= NO_TIME_MS
                && !waitsForCpu.getAsBoolean();
    }

    /** Who has stood still for a moment before, and gone on by himself, gets twice that time. */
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
