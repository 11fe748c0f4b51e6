package io.mqcontroller.agent.rocketmq.health;

import io.mqcontroller.agent.core.health.HealthReport.Dropped;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Counts the pending messages that the broker's services give up. For any thread; never blocks. */
@NullMarked
public final class DropCounter {
    /** Nothing can be resent, so the report ends by itself. The broker's log keeps the record. */
    private static final long REPORTED_FOR_MS = TimeUnit.HOURS.toMillis(1);

    private final LongSupplier nowMs;
    private Optional<Dropped> recent = Optional.empty();
    private long lastMs;

    /** @param nowMs a monotonic clock */
    public DropCounter(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** @param what says for an operator which message was given up, and why */
    public void add(String what) {
        add(1, what);
    }

    synchronized void add(long count, String what) {
        if (count > 0) {
            long before = recent().map(Dropped::count).orElse(0L);
            recent = Optional.of(new Dropped(before + count, what, System.currentTimeMillis()));
            lastMs = nowMs.getAsLong();
        }
    }

    synchronized Optional<Dropped> recent() {
        return recent.filter(any -> nowMs.getAsLong() - lastMs < REPORTED_FOR_MS);
    }
}
