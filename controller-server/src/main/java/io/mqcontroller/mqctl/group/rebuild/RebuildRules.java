package io.mqcontroller.mqctl.group.rebuild;

import io.mqcontroller.controller.decide.RejectedHistory;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.UnfitnessReader;
import java.util.Optional;
import java.util.Set;

/** Decides whether a group can do without the store of one replica. */
record RebuildRules(GroupStatus group, ReplicaStatus replica) {
    private static final Set<String> DIVERGED =
            Set.of(Explanation.Why.OTHER_MESSAGES.name(), Explanation.Why.LOG_LONGER.name());

    /** A master alone could die before the copy is complete. */
    private static final int COPIES_WITHOUT_STORE = 2;

    /** @param mayLose whether the operator gives up the messages that only this store has */
    Optional<String> obstacle(boolean mayLose) {
        if (replica.getBrokerId() == group.getMaster()) {
            return Optional.of("it is the master; switch over first");
        }
        Optional<ReplicaStatus> live = GroupStates.masterOf(group).filter(ReplicaStatus::getAlive);
        if (live.isEmpty() || GroupReports.has(group, GroupProblem.Reason.MASTER_NOT_CONFIRMED)) {
            return Optional.of(
                    "the group has no working master, and may need this store; see the runbook BrokerGroupWithoutMaster");
        }
        ReplicaStatus master = live.get();
        if (isLiveMember(replica)
                && !GroupReports.withOnly(group, other -> isLiveMember(other) && !other.equals(replica))
                        .hasMinimum()) {
            return Optional.of(
                    "the group would fall below minInSyncReplicas and reject sends; bring another replica in sync first");
        }
        return mayLose
                ? Optional.empty()
                : whyOnlyCopy(master)
                        .map(reason -> "its store may have the only copy of some messages, because " + reason
                                + "; see \"mqctl group describe\", and add --may-lose if consumers do not need them");
    }

    /** Why the store must not be deleted, even if it can be rebuilt. */
    Optional<String> obstacleToDiscard() {
        long others = group.getReplicasList().stream()
                .filter(other -> isLiveMember(other)
                        && !other.equals(replica)
                        && other.getUnfit().isEmpty())
                .count();
        if (others < COPIES_WITHOUT_STORE) {
            return Optional.of("--discard needs " + COPIES_WITHOUT_STORE
                    + " other replicas that are in sync and fit, and the group has " + others
                    + "; add a replica first, or enlarge the disk");
        }
        boolean holdsLoss = group.getLossesList().stream()
                .anyMatch(loss -> loss.getState().equals("OPEN")
                        && (!loss.hasTruncation() || loss.getBrokerId() == replica.getBrokerId()));
        return holdsLoss
                ? Optional.of(
                        "its store may hold the messages of an open loss; resend or dismiss them first (runbook MessagesLost)")
                : Optional.empty();
    }

    private Optional<String> whyOnlyCopy(ReplicaStatus master) {
        if (master.getLacksBacklog()) {
            return Optional.of("the master's commit log begins after unconsumed messages");
        } else if (!master.getUnfit().isEmpty() || master.getLogComparison().getState() == LogState.LOG_DAMAGED) {
            return Optional.of("the master's store is not intact");
        } else if (Unfitness.Code.LOG_FOREIGN.isCodeOf(UnfitnessReader.read(replica))
                && group.getSyncStateSetCount() == 1) {
            return Optional.of("it rejects the commit log of master " + master.getBrokerId()
                    + ", which no in-sync slave confirms (runbook " + RejectedHistory.RUNBOOK + ")");
        } else if (group.getLossesList().stream()
                .anyMatch(loss -> loss.getState().equals("OPEN") && !loss.hasTruncation())) {
            return Optional.of("the group has a loss whose messages are not saved yet");
        }
        boolean withoutEpochs = replica.getLastEpoch() <= 0 && replica.getMaxOffset() > 0;
        boolean diverged = withoutEpochs
                || replica.getLag().getAheadBytes() > 0
                || DIVERGED.contains(replica.getNotInSyncReason().getCode())
                || (!replica.getAlive() && replica.getKnownMaxOffset() > master.getMaxOffset());
        return diverged && !isLiveMember(replica)
                ? Optional.of("its commit log differs from the master's")
                : Optional.empty();
    }

    private boolean isLiveMember(ReplicaStatus candidate) {
        return candidate.getAlive() && group.getSyncStateSetList().contains(candidate.getBrokerId());
    }

    /** 0 if the master does not report where its log begins. */
    long masterLogBytes() {
        return GroupStates.masterOf(group)
                .filter(ReplicaStatus::hasMinOffset)
                .map(master -> master.getMaxOffset() - master.getMinOffset())
                .orElse(0L);
    }
}
