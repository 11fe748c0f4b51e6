package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Replica;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;

/**
 * Decides which elections must wait for a master's lease to run out. A lease keeps every other replica from becoming
 * master, so that no two masters acknowledge writes at once; it never restricts its holder.
 */
public final class MasterLeases implements LeaderTask {
    private final LeaseSettings own;
    private final LoopClock clock;
    private final DecisionLog log;
    private final LeaseTable leases = new LeaseTable();

    /** The longest lease that an earlier leader may have granted. */
    private LeaseSettings longestBefore;

    public MasterLeases(LeaseSettings own, LoopClock clock, DecisionLog log) {
        this.own = own;
        this.clock = clock;
        this.log = log;
        longestBefore = own;
    }

    /** The table of leases. */
    public LeaseTable table() {
        return leases;
    }

    /**
     * Length of the leases that may be granted now.
     *
     * @param committed state that every later leader will know
     */
    public LeaseSettings grantable(ClusterMetadata committed) {
        return new LeaseSettings(Math.min(own.leaseMs(), committed.masterLeaseMs()));
    }

    /**
     * Records that must be committed before a lease under this rule is sent, because later leaders go by them. The
     * stronger rule is recorded only when no lease under the weaker one can run any more.
     */
    public List<MetadataRecord> recordsFor(BrokerGroup group, AckRule rule, long nowMs) {
        if (rule == group.weakestAckRule() || (rule == AckRule.ALL_IN_SYNC && leases.isHeldWeakly(group, nowMs))) {
            return List.of();
        }
        return List.of(new MetadataRecord.WeakestAckRuleChanged(group.key(), rule));
    }

    /**
     * Notes for how long a replica has been registered. If that is longer than the longest lease, with a margin for its
     * clock, no lease from before its start runs any more.
     */
    public void onRegisteredFor(GroupKey group, BrokerId id, long registeredMs) {
        if (registeredMs >= new LeaseSettings(longestBefore.countedMs()).countedMs()) {
            leases.isSteady(group, id);
        }
    }

    @Override
    public void onLeading(long term) {
        assumeLongest(log.speculative(), clock.nowMs());
    }

    /** Assumes that each master with an agent was granted the longest possible lease just now. */
    private void assumeLongest(ClusterMetadata state, long nowMs) {
        LeaseSettings longest = own.orLonger(state.masterLeaseMs());
        longestBefore = longest;
        leases.clear();
        state.groups().forEach((key, group) -> {
            if (group.masterReplica().map(Replica::agent).orElse(false)) {
                leases.assume(group, longest, nowMs);
            }
        });
    }

    /** The next leader assumes the leases that were granted here. */
    @Override
    public void onFollowing() {
        leases.clear();
    }

    /**
     * Until when this change must wait; empty if it need not. A master that acknowledges only what all of the
     * SyncStateSet has needs the elected member of that set for it, so such an election need not wait. The election of
     * another replica waits, and so does a change to "no master", so that the next election need not consider the last
     * master.
     */
    OptionalLong holdsUpUntilMs(MetadataRecord.MasterChanged change, long nowMs) {
        long untilMs;
        if (change.master().isEmpty()) {
            untilMs = leases.heldUntilMs(change.group());
        } else if (change.unclean()) {
            untilMs = leases.heldAgainstUntilMs(change.group(), change.master().get());
        } else {
            untilMs = leases.heldWeaklyAgainstUntilMs(
                    change.group(), change.master().get());
        }
        return untilMs > nowMs ? OptionalLong.of(untilMs) : OptionalLong.empty();
    }

    /** Why an operator can't remove these replicas yet, if one of them is master and may still be taking writes. */
    public Optional<String> holdsUpRemoval(BrokerGroup group, SortedSet<BrokerId> ids, long nowMs) {
        boolean takesMaster = group.master().isPresent()
                && (ids.isEmpty() || ids.contains(group.master().get()));
        long leftMs = leases.heldUntilMs(group.key()) - nowMs;
        return takesMaster && leases.heldUntilMs(group.key()) > nowMs
                ? Optional.of("the master " + group.master().get() + " of " + group.key()
                        + " may accept writes until its lease expires in " + leftMs + " ms; try again then")
                : Optional.empty();
    }

    /** For how long the recorded master may go on taking writes without a heartbeat. */
    public long leftMs(BrokerGroup group, long nowMs) {
        long untilMs = leases.heldUntilMs(group.key());
        return group.master().isPresent() && untilMs > nowMs ? untilMs - nowMs : 0;
    }

    public void forget(GroupKey group) {
        leases.forget(group);
    }
}
