package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.BrokerReport;
import io.mqcontroller.agent.core.SlaveProgress;
import io.mqcontroller.agent.core.SyncStateSet;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that the eviction of a straggler leaves {@code max(2, minInSyncReplicas)} members. A straggler is a connected slave that had
 * the whole log and each awaited change of metadata less than {@code haMaxTimeSlaveNotCatchup} ago, or {@code haStragglerMillis}
 * ago if all-ack has a minimum of one.
 */
@NullMarked
public final class EvictionKeepsTheFloor implements Invariant {
    private static final long STRAGGLER_MS = 400;

    private final int minimum;
    private final long notCaughtUpMs;
    private final Map<String, Master> masters = new HashMap<>();

    /** What a master has seen under one epoch, by its own clock. */
    private static final class Master {
        final Map<Long, Long> caughtUpMs = new HashMap<>();
        final Set<Long> diverged = new HashSet<>();
        final Set<Set<Long>> asked = new HashSet<>();
        SyncStateSet confirmed = SyncStateSet.of(-1, List.of());
        List<SlaveProgress> slaves = List.of();
        long nowMs;
        boolean mayEvictAll;
    }

    public EvictionKeepsTheFloor(int minimum, long notCaughtUpMs) {
        this.minimum = minimum;
        this.notCaughtUpMs = notCaughtUpMs;
    }

    @Override
    public void onMaster(Broker broker) {
        masters.remove(broker.name());
    }

    @Override
    public void onReport(Broker broker, BrokerReport report, long ownMs) {
        Master master = of(broker);
        master.slaves = report.slaves();
        master.nowMs = ownMs;
        master.mayEvictAll = minimum == 1 && report.wantedAckRule() == AckRule.ALL_IN_SYNC;
        for (SlaveProgress slave : report.slaves()) {
            if (slave.ackOffset() > report.maxOffset()) {
                master.diverged.add(slave.brokerId());
            } else if (slave.connected() && slave.ackOffset() == report.maxOffset()) {
                master.caughtUpMs.put(slave.brokerId(), ownMs - slave.metadataLagMs());
            }
        }
    }

    @Override
    public void onSetConfirmed(Broker broker, int masterEpoch, SyncStateSet set) {
        Master master = of(broker);
        if (!set.equals(master.confirmed)) {
            master.confirmed = set;
            master.asked.clear();
        }
    }

    @Override
    public void onSetAsked(Broker broker, SortedSet<Long> set) {
        Master master = of(broker);
        // A request with an unknown outcome is repeated even if the slave has recovered.
        if (!master.asked.add(Set.copyOf(set)) || set.size() >= Math.max(2, minimum)) {
            return;
        }
        for (SlaveProgress slave : master.slaves) {
            long id = slave.brokerId();
            boolean leaves = master.confirmed.members().contains(id) && !set.contains(id);
            boolean recentlyCaughtUp = master.caughtUpMs.getOrDefault(id, Long.MIN_VALUE)
                    > master.nowMs - (master.mayEvictAll ? STRAGGLER_MS : notCaughtUpMs);
            if (leaves && slave.connected() && recentlyCaughtUp && !master.diverged.contains(id)) {
                throw new InvariantViolation(
                        getClass(), broker.name() + " evicts the straggler " + id + ", which leaves only " + set);
            }
        }
    }

    private Master of(Broker broker) {
        return masters.computeIfAbsent(broker.name(), name -> new Master());
    }
}
