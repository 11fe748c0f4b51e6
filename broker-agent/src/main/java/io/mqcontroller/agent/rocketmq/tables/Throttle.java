package io.mqcontroller.agent.rocketmq.tables;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs a task once in a period, or less often if it takes long: large tables must not keep two brokers busy. For one
 * thread.
 */
final class Throttle {
    /** The pause between two runs is at least this many times as long as a run. */
    private static final int REST = 20;

    private final long periodNanos;
    private final LongSupplier nanos;
    private long dueNanos;
    private long lastRunNanos;

    /** A task that may fail; then it is due at once. */
    interface Task {
        void run() throws Exception;
    }

    Throttle(long periodMs) {
        this(periodMs, System::nanoTime);
    }

    Throttle(long periodMs, LongSupplier nanos) {
        periodNanos = TimeUnit.MILLISECONDS.toNanos(periodMs);
        this.nanos = nanos;
        dueNanos = nanos.getAsLong();
    }

    long dueInMs() {
        return TimeUnit.NANOSECONDS.toMillis(dueNanos - nanos.getAsLong()) + 1;
    }

    /** Returns whether the task was run. */
    boolean run(boolean atOnce, Task task) throws Exception {
        long beganNanos = nanos.getAsLong();
        if (atOnce || beganNanos - dueNanos >= 0) {
            task.run();
            long runNanos = nanos.getAsLong() - beganNanos;
            // A single slow run, such as the first in a new JVM, says nothing about the size of the table.
            dueNanos = beganNanos + Math.max(periodNanos, REST * Math.min(runNanos, lastRunNanos));
            lastRunNanos = runNanos;
            return true;
        }
        return false;
    }
}
