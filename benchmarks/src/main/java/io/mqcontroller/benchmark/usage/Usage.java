package io.mqcontroller.benchmark.usage;

import java.util.OptionalLong;

/**
 * Holds what some processes used together during one measurement.
 *
 * @param cpuMicros user and system time, including {@code jitMicros}
 * @param jitMicros the time of the JIT compilers' threads
 * @param wakeUps how often a thread blocked, which Linux calls voluntary context switches
 * @param systemCalls empty if they were not counted
 */
public record Usage(long elapsedMicros, long cpuMicros, long jitMicros, long wakeUps, OptionalLong systemCalls) {

    public double percentOfCore() {
        return 100.0 * (double) cpuMicros / (double) elapsedMicros;
    }

    public double wakeUpsPerSecond() {
        return perSecond(wakeUps);
    }

    /** NaN if they were not counted. */
    public double systemCallsPerSecond() {
        return systemCalls.isPresent() ? perSecond(systemCalls.getAsLong()) : Double.NaN;
    }

    private double perSecond(long count) {
        return 1e6 * (double) count / (double) elapsedMicros;
    }
}
