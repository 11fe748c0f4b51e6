package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.state.GroupProblem.Check;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.GroupProblem.State;
import io.mqcontroller.mqctl.group.status.GroupCheck;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.proto.controller.GroupStatus;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that {@code mqctl} judges a group with sound replicas as the table of problems says. */
@NullMarked
class ProblemVerdictsTest {
    @ParameterizedTest
    @EnumSource
    void aProblemGivesItsStateAndHoldsUpARollOnlyIfItBlocks(Reason reason) {
        boolean elected = reason.effect() != Effect.NO_FIRST_MASTER;
        GroupStatus group = groupWith(reason.name(), elected && reason.effect() != Effect.NO_WRITES)
                .setEverElected(elected)
                .build();
        assertEquals(reason.state(), GroupReports.stateOf(group));
        assertEquals(reason.check() == Check.BLOCKS, blocks(group));
    }

    @Test
    void aProblemOfANewerLeaderIsNeverOk() {
        assertEquals(
                State.DEGRADED,
                GroupReports.stateOf(groupWith("NOT_KNOWN_YET", true).build()));
        assertTrue(blocks(groupWith("NOT_KNOWN_YET", false).build()));
    }

    private static boolean blocks(GroupStatus group) {
        return !GroupCheck.OF_ROLL.troublesOf(group, replica -> false).isEmpty();
    }

    private static GroupStatus.Builder groupWith(String problem, boolean acceptsWrites) {
        GroupStatus.Builder group = GroupFixtures.healthy(3);
        group.getProblemBuilder().setCode(problem);
        if (Reason.of(problem).map(Reason::isOfReplicas).orElse(true)) {
            group.setReplicaProblem(group.getProblem());
        }
        group.getAssessmentBuilder().addProblems(problem).setAcceptsWrites(acceptsWrites);
        return group;
    }
}
