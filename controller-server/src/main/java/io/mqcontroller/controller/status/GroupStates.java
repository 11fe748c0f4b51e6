package io.mqcontroller.controller.status;

import io.mqcontroller.controller.state.GroupCondition;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.GroupProblem.State;
import io.mqcontroller.proto.controller.GroupStatusOrBuilder;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SlaveLag;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Sums up a group in one word for scripts, and in one for people, by the table in {@link Reason}. */
@NullMarked
public final class GroupStates {

    private GroupStates() {}

    /** The state by the leader's assessment. A problem that only a newer leader knows degrades it. */
    public static State stateOf(GroupStatusOrBuilder group) {
        if (!group.hasAssessment()) {
            return State.UNKNOWN;
        } else if (!group.getAssessment().getAcceptsWrites()) {
            return group.getEverElected() ? State.NO_MASTER : State.NEW;
        }
        boolean ok = group.getAssessment().getProblemsList().stream()
                .allMatch(code -> Reason.of(code).map(Reason::state).orElse(State.DEGRADED) == State.OK);
        return ok ? State.OK : State.DEGRADED;
    }

    /** The condition by the worst problem, and by the states and lags of the replicas. */
    public static GroupCondition conditionOf(GroupStatusOrBuilder group) {
        Predicate<ReplicaStatus> isDead = replica -> group.hasAssessment() && !replica.getAlive();
        if (group.getMaster() == 0) {
            return group.getEverElected() ? GroupCondition.NONE : GroupCondition.FRESH;
        } else if (masterOf(group).filter(isDead).isPresent()) {
            return GroupCondition.DEAD;
        }
        GroupCondition worst =
                Reason.of(group.getProblem().getCode()).map(Reason::condition).orElse(GroupCondition.OK);
        if (!group.hasAssessment()) {
            // A loss is a fact of the past. Any milder word would imply that the group works.
            return worst == GroupCondition.LOST ? worst : GroupCondition.UNKNOWN;
        } else if (worst != GroupCondition.OK) {
            return worst == GroupCondition.BEHIND
                            && group.getReplicasList().stream().anyMatch(isDead)
                    ? GroupCondition.DEGRADED
                    : worst;
        } else if (stateOf(group) != State.OK) {
            return GroupCondition.DEGRADED;
        }
        return lags(group) ? GroupCondition.BEHIND : GroupCondition.OK;
    }

    /** Whether a live slave lags by more than is normal. That is no problem of its group while it stays in sync. */
    public static boolean lags(GroupStatusOrBuilder group) {
        for (ReplicaStatus replica : group.getReplicasList()) {
            SlaveLag lag = replica.getRoughLag();
            if (replica.getAlive() && (lag.getMs() > 0 || lag.getBytes() > 0)) {
                return true;
            }
        }
        return false;
    }

    public static Optional<ReplicaStatus> masterOf(GroupStatusOrBuilder group) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getBrokerId() == group.getMaster())
                .findFirst();
    }

    public static boolean hasLiveMaster(GroupStatusOrBuilder group) {
        return masterOf(group).filter(ReplicaStatus::getAlive).isPresent();
    }
}
