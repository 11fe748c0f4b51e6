package io.mqcontroller.controller.status;

import io.mqcontroller.controller.state.GroupCondition;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.GroupProblem.State;
import io.mqcontroller.proto.controller.GroupStatusOrBuilder;
import io.mqcontroller.proto.controller.ReplicaStatus;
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
        } else if (any(group, isDead.and(replica -> replica.getBrokerId() == group.getMaster()))) {
            return GroupCondition.DEAD;
        }
        GroupCondition worst =
                Reason.of(group.getProblem().getCode()).map(Reason::condition).orElse(GroupCondition.OK);
        if (!group.hasAssessment()) {
            // A loss is a fact of the past. Any milder word would imply that the group works.
            return worst == GroupCondition.LOST ? worst : GroupCondition.UNKNOWN;
        } else if (worst != GroupCondition.OK) {
            return worst == GroupCondition.BEHIND && any(group, isDead) ? GroupCondition.DEGRADED : worst;
        } else if (stateOf(group) != State.OK) {
            return GroupCondition.DEGRADED;
        }
        return any(
                        group,
                        replica -> replica.getRoughLag().getMs() > 0
                                || replica.getRoughLag().getBytes() > 0)
                ? GroupCondition.BEHIND
                : GroupCondition.OK;
    }

    private static boolean any(GroupStatusOrBuilder group, Predicate<ReplicaStatus> wanted) {
        return group.getReplicasList().stream().anyMatch(wanted);
    }
}
