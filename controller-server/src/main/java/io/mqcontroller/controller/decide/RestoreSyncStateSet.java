package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides which replicas return to the SyncStateSet when an elected master resigns without having accepted a write.
 *
 * <p>An election shrinks the set to its winner, because the others lack what the winner writes. If the winner has written
 * nothing and never will, the members of the previous set still hold what they held at the election. Electing one of them is
 * then as safe as if it had won.
 */
public final class RestoreSyncStateSet {
    private RestoreSyncStateSet() {}

    /**
     * An election whose winner has been alone in the SyncStateSet ever since.
     *
     * @param masterEpoch that the election assigned
     * @param previousSet the SyncStateSet just before the election; empty for the group's first election
     * @param switchedFrom the previous master, if the winner was chosen by an operator or a switchover
     */
    public record Promotion(
            BrokerId winner, int masterEpoch, Optional<SyncStateSet> previousSet, Optional<BrokerId> switchedFrom) {
        /** The promotion that this record begins; it must name a master. */
        public static Promotion of(BrokerGroup before, MetadataRecord.MasterChanged election) {
            return new Promotion(
                    election.master().orElseThrow(),
                    election.masterEpoch(),
                    before.everElected() ? Optional.of(before.syncStateSet()) : Optional.empty(),
                    election.reason() == ElectionReason.OPERATOR ? before.master() : Optional.empty());
        }
    }

    /**
     * Returns the record of the restored set, or empty if the set stays.
     *
     * @param noWritesSinceEpoch the recorded master has resigned, and has accepted no write under this epoch or a later one
     */
    public static Optional<MetadataRecord.SyncStateSetChanged> decide(
            BrokerGroup group, LivenessView live, Promotion promotion, int noWritesSinceEpoch) {
        if (!group.isMaster(promotion.winner())
                || group.syncStateSet().members().size() != 1
                || noWritesSinceEpoch > promotion.masterEpoch()) {
            return Optional.empty();
        }
        SortedSet<BrokerId> members = others(group, live, promotion);
        if (members.isEmpty()) {
            return Optional.empty();
        }
        members.add(promotion.winner());
        return Optional.of(new MetadataRecord.SyncStateSetChanged(
                group.key(), group.syncStateSet().changedTo(members)));
    }

    private static SortedSet<BrokerId> others(BrokerGroup group, LivenessView live, Promotion promotion) {
        boolean winnerIsEmpty = live.of(promotion.winner()).maxOffset() == 0;
        SortedSet<BrokerId> others = new TreeSet<>(group.replicas().keySet());
        others.remove(promotion.winner());
        if (promotion.previousSet().isEmpty()) {
            // Before a first election only empty logs are known to be alike.
            others.removeIf(id ->
                    !winnerIsEmpty || !live.of(id).mayBeMaster() || live.of(id).maxOffset() != 0);
            return others;
        }
        others.retainAll(promotion.previousSet().get().members());
        // An operator may have emptied the store of a replica that was outside the set.
        others.removeIf(id -> !winnerIsEmpty && live.of(id).maxOffset() == 0);
        // With asynchronous replication only the old master is sure to have all that it acknowledged. An open election
        // could
        // prefer another member, for the old master is unfit until it has the metadata of the master that never began.
        promotion
                .switchedFrom()
                .filter(old -> others.contains(old) && canResume(old, others, live))
                .ifPresent(old -> others.removeIf(id -> !id.equals(old)));
        return others;
    }

    /** Whether the old master is a candidate, and has not lost the end of its log as far as heartbeats tell. */
    private static boolean canResume(BrokerId old, SortedSet<BrokerId> members, LivenessView live) {
        ReplicaReport report = live.of(old);
        return report.mayBeMaster()
                && (report.maxOffset() < 0
                        || members.stream().allMatch(id -> live.of(id).maxOffset() <= report.maxOffset()));
    }
}
