package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides on a SyncStateSet that a master asks for (code 1001). Checked in this order: master, masterEpoch, a retry,
 * syncStateSetEpoch, then the content; the refusal names the first check that failed. Only replicas that join must be
 * alive: the removal of a silent replica must never depend on the others.
 */
public final class AlterSyncStateSet {
    private AlterSyncStateSet() {}

    /**
     * @param master that asks
     * @param knownEpoch {@code syncStateSetEpoch} that the new set was computed from
     * @param settles whether a refused expansion may be answered with the old set under a higher epoch: an Apache
     *     master waits for a set with a higher epoch before it acknowledges again, and waits forever if it never comes
     * @param barred replicas that must not join, each with the reason that its own reports give
     */
    public record Request(
            BrokerId master,
            int masterEpoch,
            SortedSet<BrokerId> newSet,
            int knownEpoch,
            boolean settles,
            SortedMap<BrokerId, String> barred) {}

    /** @param settled whether the set is the old one under a higher epoch, because a new member can't join */
    public record Altered(BrokerGroup group, boolean settled) {}

    public static Decision<Altered> decide(BrokerGroup group, Request request, LivenessView live) {
        Optional<Decision<Altered>> fenced = fence(group, request);
        if (fenced.isPresent()) {
            return fenced.get();
        }
        SyncStateSet current = group.syncStateSet();
        if (request.newSet().equals(current.members())) {
            return Decision.noChange(new Altered(group, false));
        }
        if (request.knownEpoch() != current.epoch()) {
            return Decision.refused(
                    Refusal.STALE_SYNC_STATE_SET_EPOCH,
                    "syncStateSetEpoch of " + group.key() + " is " + current.epoch() + ", not " + request.knownEpoch());
        }
        return decideContent(group, request, live);
    }

    private static Optional<Decision<Altered>> fence(BrokerGroup group, Request request) {
        if (!group.isMaster(request.master())) {
            return Optional.of(Decision.refused(
                    Refusal.NOT_THE_MASTER,
                    "replica " + request.master() + " is not master of " + group.key() + "; the master is "
                            + group.master().map(BrokerId::toString).orElse("nobody")));
        }
        if (request.masterEpoch() != group.masterEpoch()) {
            return Optional.of(Decision.refused(
                    Refusal.STALE_MASTER_EPOCH,
                    "masterEpoch of " + group.key() + " is " + group.masterEpoch() + ", not " + request.masterEpoch()));
        }
        return Optional.empty();
    }

    private static Decision<Altered> decideContent(BrokerGroup group, Request request, LivenessView live) {
        SortedSet<BrokerId> strangers = new TreeSet<>();
        SortedSet<BrokerId> learners = new TreeSet<>();
        SortedSet<BrokerId> silent = new TreeSet<>();
        SortedSet<BrokerId> barred = new TreeSet<>();
        for (BrokerId id : request.newSet()) {
            if (!group.has(id)) {
                strangers.add(id);
            } else if (!group.syncStateSet().contains(id)) {
                if (live.of(id).fitness() == Fitness.LEARNER) {
                    learners.add(id);
                } else if (!live.isAlive(id) || !hasSpoken(group, id, live)) {
                    silent.add(id);
                } else if (request.barred().containsKey(id)) {
                    barred.add(id);
                }
            }
        }
        if (!strangers.isEmpty()) {
            return Decision.refused(
                    Refusal.UNKNOWN_REPLICA,
                    "not registered in " + group.key() + ": " + SyncStateSet.describe(strangers));
        }
        if (!request.newSet().contains(request.master())) {
            return Decision.refused(
                    Refusal.BAD_SYNC_STATE_SET,
                    "SyncStateSet " + SyncStateSet.describe(request.newSet()) + " of " + group.key()
                            + " lacks the master " + request.master());
        }
        if (!learners.isEmpty()) {
            return Decision.refused(
                    Refusal.BAD_SYNC_STATE_SET,
                    "learners of " + group.key() + " only replicate data and cannot join the SyncStateSet: "
                            + SyncStateSet.describe(learners));
        }
        if (silent.isEmpty() && barred.isEmpty()) {
            return accepted(group, request.newSet(), false);
        }
        if (request.settles()) {
            return accepted(group, group.syncStateSet().members(), true);
        }
        String start = "cannot join the SyncStateSet of " + group.key() + ": ";
        return silent.isEmpty()
                ? Decision.refused(
                        Refusal.BAD_SYNC_STATE_SET,
                        start
                                + barred.stream()
                                        .map(id -> id + ": " + request.barred().get(id))
                                        .collect(Collectors.joining("; ")))
                : Decision.refused(Refusal.REPLICA_NOT_ALIVE, start + EligibilityReport.lives(silent, live));
    }

    /** Whether a new member is a learner is known from its heartbeats only, and a new leader has not heard any yet. */
    private static boolean hasSpoken(BrokerGroup group, BrokerId id, LivenessView live) {
        return !group.replicas().get(id).agent() || live.of(id).silentMs() >= 0;
    }

    /** The record of the unchanged set under a higher epoch. */
    public static MetadataRecord.SyncStateSetChanged settled(BrokerGroup group) {
        return new MetadataRecord.SyncStateSetChanged(
                group.key(), group.syncStateSet().changedTo(group.syncStateSet().members()));
    }

    private static Decision<Altered> accepted(BrokerGroup group, SortedSet<BrokerId> members, boolean settled) {
        var change = new MetadataRecord.SyncStateSetChanged(
                group.key(), group.syncStateSet().changedTo(members));
        return Decision.of(List.of(change), new Altered(group.replay(change), settled));
    }
}
