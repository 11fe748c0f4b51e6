package io.mqcontroller.controller.state;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Says which unknown hosts may join a group, and until when.
 *
 * @param openUntilWallMs the end of the group's first hour, in which every host may add a replica; 0: it is over
 * @param hosts those that an operator has admitted, each with the wall time at which that expires
 */
@NullMarked
public record Admission(long openUntilWallMs, SortedMap<String, Long> hosts) {
    public static final long FIRST_HOUR_MS = 3_600_000;

    /** A host that has not come by then was a typing error, or its address may have passed to another machine. */
    public static final long ADMITTED_MS = 24 * FIRST_HOUR_MS;

    public static final Admission CLOSED = new Admission(0, new TreeMap<>());

    /** By which the clock of the leader that has recorded a time may be ahead. */
    private static final long CLOCK_SKEW_MS = 300_000;

    public Admission {
        hosts = Collections.unmodifiableSortedMap(new TreeMap<>(hosts));
    }

    /** Of a group that is created at this time. */
    public static Admission ofNewGroup(long wallMs) {
        return new Admission(wallMs + FIRST_HOUR_MS, new TreeMap<>());
    }

    public boolean isOpen(long wallMs) {
        return isRunning(openUntilWallMs, FIRST_HOUR_MS, wallMs);
    }

    public boolean admits(String host, long wallMs) {
        return isRunning(hosts.getOrDefault(host, 0L), ADMITTED_MS, wallMs);
    }

    public Admission with(String host, long wallMs) {
        SortedMap<String, Long> more = new TreeMap<>(hosts);
        more.put(host, wallMs + ADMITTED_MS);
        return new Admission(openUntilWallMs, more);
    }

    /** Drops what has expired. Once that is recorded, no jump of a clock brings it back. */
    public Admission withoutExpired(long wallMs) {
        if (equals(CLOSED)) {
            return this;
        }
        SortedMap<String, Long> left = new TreeMap<>(hosts);
        left.keySet().removeIf(host -> !admits(host, wallMs));
        return new Admission(isOpen(wallMs) ? openUntilWallMs : 0, left);
    }

    /** A period that seems not to have begun has ended: a clock that jumps back must not prolong it. */
    public static boolean isRunning(long untilWallMs, long lengthMs, long wallMs) {
        return untilWallMs != 0 && wallMs < untilWallMs && untilWallMs - wallMs <= lengthMs + CLOCK_SKEW_MS;
    }
}
