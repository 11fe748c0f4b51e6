package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that each group keeps acknowledging writes, and that a majority of the controllers runs, while machines stop as they were
 * permitted to. It sees only what clients and processes do, and nothing of the leader's rule.
 */
@NullMarked
public final class StopsKeepWrites implements Invariant {
    /** Covers a switchover or the eviction of a slave, together with an election of the leader. Machines stay down for longer. */
    public static final long MAX_PAUSE_MS = 6_000;

    /** What the failover after an unplanned failure may take in addition. */
    private static final long FAILOVER_MS = 4_000;

    private final LongSupplier nowMs;
    private final SortedMap<GroupKey, Long> dueMs = new TreeMap<>();

    public StopsKeepWrites(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        dueMs.merge(broker.group(), nowMs.getAsLong() + MAX_PAUSE_MS, Math::max);
    }

    /** A replica of this group has failed without a drain. */
    public void onFailure(GroupKey group) {
        dueMs.merge(group, FAILOVER_MS, Long::sum);
    }

    /** The number of groups that have acknowledged a write. Only those are checked. */
    public int groups() {
        return dueMs.size();
    }

    public void check(long runningControllers, int controllers) {
        if (2 * runningControllers <= controllers) {
            throw new InvariantViolation(
                    getClass(), "only " + runningControllers + " of " + controllers + " controllers run");
        }
        dueMs.forEach((group, due) -> {
            if (nowMs.getAsLong() > due) {
                throw new InvariantViolation(
                        getClass(), group + " has acknowledged no write for over " + MAX_PAUSE_MS + " ms");
            }
        });
    }
}
