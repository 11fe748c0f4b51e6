package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.SortedSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Checks that a straggler that the group does not need is readmitted only after a back-off, which doubles with each eviction. */
@NullMarked
public final class StragglerBacksOff implements Invariant {
    private static final long FIRST_BACKOFF_MS = 5_000;
    private static final long MAX_BACKOFF_MS = 60_000;

    private final Broker straggler;
    private final LongSupplier nowMs;
    private boolean evicted;
    private long evictedMs;
    private long backoffMs;

    public StragglerBacksOff(Broker straggler, LongSupplier nowMs) {
        this.straggler = straggler;
        this.nowMs = nowMs;
    }

    @Override
    public void onSetAsked(Broker master, SortedSet<Long> set) {
        boolean included = set.contains(straggler.brokerId());
        long outMs = nowMs.getAsLong() - evictedMs;
        if (included && outMs < backoffMs) {
            throw new InvariantViolation(
                    getClass(),
                    straggler.name() + " is readmitted after " + outMs + " ms of a back-off of " + backoffMs + " ms");
        }
        if (!included && !evicted) {
            evictedMs = nowMs.getAsLong();
            backoffMs = Math.min(MAX_BACKOFF_MS, Math.max(FIRST_BACKOFF_MS, 2 * backoffMs));
        }
        evicted = !included;
    }
}
