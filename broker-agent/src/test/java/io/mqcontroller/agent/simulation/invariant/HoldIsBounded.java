package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.SyncStateSet;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Checks that a broker holds writes for at most 2 s after its promotion, or after its SyncStateSet fell below the minimum. */
@NullMarked
public final class HoldIsBounded implements Invariant {
    /** Allows for clock drift. */
    private static final long LIMIT_MS = 2_100;

    private final int minimum;
    private final LongSupplier nowMs;
    private final Map<String, Long> waitsSinceMs = new HashMap<>();
    private final Set<String> belowMinimum = new HashSet<>();
    private final Set<String> promoting = new HashSet<>();

    public HoldIsBounded(int minimum, LongSupplier nowMs) {
        this.minimum = minimum;
        this.nowMs = nowMs;
    }

    @Override
    public void onPromotionBegun(Broker broker) {
        waitsSinceMs.put(broker.name(), nowMs.getAsLong());
        belowMinimum.remove(broker.name());
        promoting.add(broker.name());
    }

    @Override
    public void onSetConfirmed(Broker broker, int masterEpoch, SyncStateSet set) {
        // The slaves of the first set have yet to connect.
        int counted = promoting.remove(broker.name()) ? 1 : set.members().size();
        if (counted >= minimum) {
            belowMinimum.remove(broker.name());
        } else if (belowMinimum.add(broker.name())) {
            waitsSinceMs.put(broker.name(), nowMs.getAsLong());
        }
    }

    @Override
    public void onWritesHeld(Broker broker) {
        long waitedMs = nowMs.getAsLong() - waitsSinceMs.getOrDefault(broker.name(), 0L);
        if (waitedMs > LIMIT_MS) {
            throw new InvariantViolation(getClass(), broker.name() + " still holds writes after " + waitedMs + " ms");
        }
    }
}
