package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Promotion;
import io.mqcontroller.controller.state.Replica;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides which replicas stay electable after an election.
 *
 * <p>An election shrinks the SyncStateSet to its {@link FirstMembers}, because the others lack what the winner writes. A winner that waits for
 * its first lease has written nothing until the leader grants it. Until then, electing a former member is as safe as if that
 * member had won.
 */
public final class OpenPromotion {
    private OpenPromotion() {}

    /** The promotion that is open after this change of the master, if any. */
    public static Optional<Promotion> after(
            BrokerGroup before, LivenessView live, MetadataRecord.MasterChanged change) {
        if (change.master().isEmpty()) {
            // The former members are in the set again. Replicas with empty logs may still join a first election.
            return before.promotion().filter(Promotion::groupIsEmpty).filter(open -> change.syncStateSet()
                    .equals(before.syncStateSet()));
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
