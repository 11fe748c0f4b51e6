package io.mqcontroller.mqctl.group;

import io.mqcontroller.controller.state.GroupProblem.Check;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.Outlook;
import io.mqcontroller.proto.controller.Risk;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * Completes the reports of a 0.7.0 leader, which {@code mqctl} reads during a rolling upgrade. It derives what {@code health},
 * {@code group check} and {@code roll} need, with the present leader's tables, and marks all other judgements as unknown.
 */
@NullMarked
public final class OlderLeader {
    /** The code of the risk that stands for all that such a leader does not report. */
    public static final String RISKS_UNKNOWN = "RISKS_UNKNOWN";

    private static final String WHY = "the leader runs 0.7.0";

    private OlderLeader() {}

    /** Returns the status of a present leader unchanged. */
    static GroupStatus complete(GroupStatus given) {
        if (!given.getState().isEmpty()) {
            return given;
        }
        GroupStatus.Builder group = given.toBuilder()
                .setState(GroupStates.stateOf(given).name().toLowerCase(Locale.ROOT))
                .setCondition(GroupStates.conditionOf(given).code())
                .addRisks(Risk.newBuilder()
                        .setCode(RISKS_UNKNOWN)
                        .setSeverity("warning")
                        .setText("the risks and the total of lost messages are unknown: " + WHY)
                        .setRemedy("upgrade the controllers"));
        if (given.hasReplicaProblem()) {
            Check check = Reason.of(given.getReplicaProblem().getCode())
                    .map(Reason::check)
                    .orElse(Check.BY_REPLICAS);
            group.getReplicaProblemBuilder().setCheck(check.name());
        }
        Outlook unknown =
                Outlook.newBuilder().setVerdict("UNKNOWN").setText(WHY).build();
        group.getSurvivesBuilderList()
                .forEach(survival -> survival.setMessages(unknown).setWrites(unknown));
        return group.build();
    }

    /** The leader's own answer, if it gives one. */
    public static boolean failsHealth(GroupProblems summary) {
        if (summary.hasFailsHealth()) {
            return summary.getFailsHealth();
        }
        return Effect.of(summary.getCode())
                .map(worst -> worst.failsHealth()
                        || (worst == Effect.NO_FIRST_MASTER && summary.getAffected() == summary.getGroups()))
                .orElse(!summary.getCode().equals("ALL_WELL"));
    }
}
