package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Table of the leases under which masters may be taking writes, with the latest time at which each ends. Soft state of
 * the leader; a new leader assumes the worst ({@link #assume}). Times in ms of the loop's clock, which is never ahead
 * of real time. Not thread safe.
 *
 * <p>A lease that was granted to a master that acknowledges only what all of its SyncStateSet has is kept apart: while
 * it runs, that master can't acknowledge anything without the member that is elected instead of it, unless that one has
 * lost in a restart what the master counted it for. A stronger rule takes nothing from a lease that was granted under a
 * weaker one: the heartbeat that tells of it may have been overtaken.
 */
public final class LeaseTable {
    /** A time that is always in the past. */
    public static final long NEVER = Long.MIN_VALUE;

    private final Map<GroupKey, Lease> leases = new HashMap<>();

    /** The last masterEpoch of each group whose master has stopped taking writes under it. */
    private final Map<GroupKey, Integer> stoppedEpochs = new HashMap<>();

    private static final class Lease {
        final BrokerId holder;
        long untilMs = NEVER;
        long weakerUntilMs = NEVER;

        /** End of the lease that this leader assumes, because an earlier one may have granted it. */
        long assumedUntilMs = NEVER;

        /** Replicas that have not restarted under the assumed lease. */
        final Set<BrokerId> steady = new HashSet<>();

        /** Until when the master may acknowledge messages that these replicas had, and lost in a restart. */
        final Map<BrokerId, Long> lackingUntilMs = new HashMap<>();

        Lease(BrokerId holder) {
            this.holder = holder;
        }
    }

    /** Grants the recorded master a lease of this length, for a heartbeat that was taken in now. */
    public void grant(BrokerGroup group, AckRule rule, LeaseSettings length, long nowMs) {
        Lease lease = underEpochOf(group);
        lease.untilMs = Math.max(lease.untilMs, nowMs + length.countedMs());
        if (rule == AckRule.WEAKER) {
            // The master goes by this rule also for the rest of a longer lease from before.
            lease.weakerUntilMs = lease.untilMs;
        }
    }

    /**
     * Assumes, when this member begins to lead, that the last leader granted the longest lease to the recorded master
     * just now, under the weakest recorded rule. Every replica may have restarted under that lease.
     */
    public void assume(BrokerGroup group, LeaseSettings longest, long nowMs) {
        grant(group, group.weakestAckRule(), longest, nowMs);
        Lease lease = underEpochOf(group);
        lease.assumedUntilMs = lease.untilMs;
    }

    /** Notes that this replica registered before any assumed lease began. */
    public void isSteady(GroupKey group, BrokerId id) {
        Lease lease = leases.get(group);
        if (lease != null && lease.assumedUntilMs != NEVER) {
            lease.steady.add(id);
        }
    }

    /** Notes that the recorded master has stopped taking writes under its masterEpoch. */
    public void giveBack(BrokerGroup group) {
        stoppedEpochs.put(group.key(), group.masterEpoch());
        if (group.promotion().isPresent()) {
            // The lease in this table may be its predecessor's, which the next election must still honour.
            return;
        }
        Lease lease = underEpochOf(group);
        lease.untilMs = NEVER;
        lease.weakerUntilMs = NEVER;
        lease.lackingUntilMs.clear();
        lease.assumedUntilMs = NEVER;
    }

    /**
     * Notes that this replica restarted, and may have lost the end of its log. Under its current lease the master may
     * still acknowledge messages because this replica had them.
     */
    public void restarted(GroupKey group, BrokerId id) {
        Lease lease = leases.get(group);
        if (lease != null && !lease.holder.equals(id)) {
            lease.steady.remove(id);
            lease.lackingUntilMs.put(id, lease.untilMs);
        }
    }

    /** Whether the recorded master has given its lease back under this masterEpoch. */
    public boolean isGivenBack(BrokerGroup group) {
        return stoppedEpochs.getOrDefault(group.key(), -1) == group.masterEpoch();
    }

    /** Whether the recorded master may be acknowledging with less than all of its SyncStateSet. */
    public boolean isHeldWeakly(BrokerGroup group, long nowMs) {
        Lease lease = leases.get(group.key());
        return lease != null && group.isMaster(lease.holder) && lease.weakerUntilMs > nowMs;
    }

    /** Whether it may do so for as long as any of its leases runs. */
    public boolean isHeldWeaklyThroughout(BrokerGroup group, long nowMs) {
        return isHeldWeakly(group, nowMs) && leases.get(group.key()).weakerUntilMs == heldUntilMs(group.key());
    }

    /** Until when a master other than {@code winner} may be taking writes; {@link #NEVER} if there is none. */
    public long heldAgainstUntilMs(GroupKey group, BrokerId winner) {
        Lease lease = leases.get(group);
        return lease == null || lease.holder.equals(winner) ? NEVER : lease.untilMs;
    }

    /** Like {@link #heldAgainstUntilMs}, but only for masters that may acknowledge writes that {@code winner} lacks. */
    public long heldWeaklyAgainstUntilMs(GroupKey group, BrokerId winner) {
        Lease lease = leases.get(group);
        if (lease == null || lease.holder.equals(winner)) {
            return NEVER;
        }
        long lackingUntilMs = Math.max(
                lease.lackingUntilMs.getOrDefault(winner, NEVER),
                lease.steady.contains(winner) ? NEVER : lease.assumedUntilMs);
        return Math.max(lease.weakerUntilMs, lackingUntilMs);
    }

    /** Until when any master of the group may be taking writes. */
    public long heldUntilMs(GroupKey group) {
        Lease lease = leases.get(group);
        return lease == null ? NEVER : lease.untilMs;
    }

    /** Forgets a removed group. */
    public void forget(GroupKey group) {
        leases.remove(group);
        stoppedEpochs.remove(group);
    }

    /** Forgets all leases, when this member stops leading. */
    public void clear() {
        leases.clear();
        stoppedEpochs.clear();
    }

    /** One process may have had leases under two epochs, so leases of the same holder stay. */
    private Lease underEpochOf(BrokerGroup group) {
        BrokerId master = group.master().orElseThrow();
        Lease lease = leases.get(group.key());
        if (lease == null || !lease.holder.equals(master)) {
            lease = new Lease(master);
            leases.put(group.key(), lease);
        }
        return lease;
    }
}
