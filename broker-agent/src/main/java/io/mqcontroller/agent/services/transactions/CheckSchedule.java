package io.mqcontroller.agent.services.transactions;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when one master checks the open transactions, and which checks count towards {@code transactionCheckMax}. It cannot know when
 * its predecessor checked last, so it checks soon. Only a check that follows this master's previous pass by a whole interval counts, so
 * changes of master use up no checks. All times are monotonic. For one thread.
 */
@NullMarked
final class CheckSchedule {
    /** Leaves time for the predecessor to forward its producers and their last outcomes. */
    static final long FIRST_PASS_MS = 2_000;

    /** Leaves producers time to respond before an extra pass asks them again. */
    static final long EXTRA_PASS_MS = 5_000;

    /** A producer may need a route refresh and then a heartbeat to register, and both come every 30 s. */
    static final long REGISTRATION_MS = 70_000;

    private final long startedMs;
    private boolean hasPassed;
    private long lastPassMs;
    private boolean wholeInterval;

    /** The producer groups whose last check found no producer. */
    private final Map<String, Absence> absent = new HashMap<>();

    private record Absence(long sinceMs, long lastCheckMs) {}

    CheckSchedule(long nowMs) {
        startedMs = nowMs;
        lastPassMs = nowMs;
    }

    boolean isDue(long nowMs, long intervalMs, Predicate<String> isRegistered) {
        long waitedMs = nowMs - lastPassMs;
        if (waitedMs >= intervalMs || !hasPassed) {
            return waitedMs >= Math.min(intervalMs, FIRST_PASS_MS);
        }
        return waitedMs >= EXTRA_PASS_MS
                && nowMs - startedMs <= REGISTRATION_MS
                && absent.keySet().stream().anyMatch(isRegistered);
    }

    void beginPass(long nowMs, long intervalMs) {
        wholeInterval = hasPassed && nowMs - lastPassMs >= intervalMs;
        // Such a group has no open transaction left.
        absent.values().removeIf(absence -> lastPassMs - absence.lastCheckMs() > REGISTRATION_MS + intervalMs);
    }

    /** Notes a check of this pass, and returns whether it counts. */
    boolean onCheck(long nowMs, String group, boolean registered) {
        if (registered) {
            absent.remove(group);
            return wholeInterval;
        }
        long sinceMs = absent.getOrDefault(group, new Absence(nowMs, nowMs)).sinceMs();
        absent.put(group, new Absence(sinceMs, nowMs));
        return wholeInterval && nowMs - sinceMs >= REGISTRATION_MS;
    }

    void endPass(long nowMs) {
        hasPassed = true;
        lastPassMs = nowMs;
    }
}
