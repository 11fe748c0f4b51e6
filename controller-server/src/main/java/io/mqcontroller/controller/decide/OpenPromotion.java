package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectableOffer;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Promotion;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides which replicas outside the SyncStateSet stay electable.
 *
 * <p>An election shrinks the SyncStateSet to its {@link FirstMembers}, because the others lack what the winner writes. A winner that waits for
 * its first lease has written nothing until the leader grants it. Until then, electing a former member is as safe as if that
 * member had won.
 *
 * <p>Below {@code minInSyncReplicas}, a master extends that by an {@link ElectableOffer}, also to the members that it evicts. A lease can
 * only drop former members. So a master that hears of none may rely on that until it changes the set.
 */
public final class OpenPromotion {
    private OpenPromotion() {}

    /** The promotion that is open after this change of the master, if any. */
    public static Optional<Promotion> after(
            BrokerGroup before, LivenessView live, MetadataRecord.MasterChanged change) {
        if (change.master().isEmpty()) {
            // The former members are in the set again. Replicas with empty logs may still join a first election.
            return before.promotion()
                    .filter(Promotion::groupIsEmpty)
                    .filter(open -> change.syncStateSet().equals(before.syncStateSet()));
        }
        BrokerId winner = change.master().get();
        if (change.unclean() || !awaitsLease(before.replicas().get(winner), live)) {
            return Optional.empty();
        }
        SortedSet<BrokerId> former = new Candidates(before, live).members();
        former.removeAll(change.syncStateSet().members());
        boolean groupIsEmpty = live.of(winner).maxOffset() == 0
                && (!before.everElected()
                        || before.promotion().filter(Promotion::groupIsEmpty).isPresent());
        return former.isEmpty() && !groupIsEmpty
                ? Optional.empty()
                : Optional.of(new Promotion(former, switchedFrom(before, change), groupIsEmpty));
    }

    /**
     * Names the restarted master of a paused group that cannot be elected yet. It must not stay the recorded master meanwhile,
     * because an unmodified broker would resume the role under its old epoch.
     */
    public static Promotion awaitingReturn(BrokerGroup before) {
        return new Promotion(
                new TreeSet<>(),
                before.promotion().flatMap(Promotion::switchedFrom).or(before::master),
                before.promotion().filter(Promotion::groupIsEmpty).isPresent());
    }

    /** The promotion that stays open when the master is granted a lease. */
    public static Optional<Promotion> withLease(BrokerGroup group, LivenessView live, ElectableOffer offer) {
        return keeping(group.formerMembers(), group, live, offer);
    }

    /** The promotion that is open after the master has changed the SyncStateSet. */
    public static Optional<Promotion> withSet(
            BrokerGroup before, LivenessView live, SyncStateSet next, ElectableOffer offer) {
        SortedSet<BrokerId> outside = new Candidates(before, live).members();
        outside.addAll(offer.vouched());
        outside.retainAll(before.replicas().keySet());
        outside.removeAll(next.members());
        return keeping(outside, before, live, offer);
    }

    private static Optional<Promotion> keeping(
            SortedSet<BrokerId> possible, BrokerGroup group, LivenessView live, ElectableOffer offer) {
        Candidates candidates = new Candidates(group, live);
        SortedSet<BrokerId> former = new TreeSet<>();
        for (BrokerId id : possible) {
            ReplicaReport report = live.of(id);
            boolean recorded = offer.recorded() && group.formerMembers().contains(id);
            boolean offered =
                    recorded || offer.vouched().contains(id) || offer.isReachedBy(report, group.masterEpoch());
            // A new leader has no report of a stopped replica.
            if (report.maxOffset() < 0
                    ? recorded
                    : offered
                            && report.candidacy().staysElectable()
                            && candidates.standing(id) != Candidates.Standing.LOST) {
                former.add(id);
            }
        }
        return former.isEmpty() ? Optional.empty() : Optional.of(new Promotion(former, Optional.empty(), false));
    }

    /** A new leader may elect a replica that it has not heard yet. */
    private static boolean awaitsLease(Replica winner, LivenessView live) {
        return winner.agent()
                && (winner.mark().awaitsLease()
                        || live.of(winner.id()).candidacy().awaitsLease());
    }

    private static Optional<BrokerId> switchedFrom(BrokerGroup before, MetadataRecord.MasterChanged change) {
        if (change.master().equals(before.master())) {
            return before.promotion().flatMap(Promotion::switchedFrom);
        }
        return change.reason() == ElectionReason.OPERATOR ? before.master() : Optional.empty();
    }
}
