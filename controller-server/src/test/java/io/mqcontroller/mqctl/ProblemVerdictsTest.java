package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.state.GroupProblem.Check;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupCheck;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.wire.client.CallException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that {@code mqctl} judges a group with sound replicas as the table of problems says, also under a leader of 0.7.0. */
@NullMarked
class ProblemVerdictsTest {
    private static final AtomicReference<GroupStatus.Builder> REPORTED = new AtomicReference<>();
    private static final CtlHarness CTL = new CtlHarness(request -> GroupFixtures.answer(request, REPORTED.get()));

    @AfterAll
    static void stop() {
        CTL.close();
    }

    @ParameterizedTest
    @EnumSource
    void aProblemGivesItsStateAndHoldsUpARollOnlyIfItBlocks(Reason reason) throws CallException {
        boolean elected = reason.effect() != Effect.NO_FIRST_MASTER;
        GroupStatus group = read(groupWith(reason.name(), elected && reason.effect() != Effect.NO_WRITES)
                .setEverElected(elected));
        assertEquals(reason.state().name().toLowerCase(Locale.ROOT), group.getState());
        assertEquals(reason.check() == Check.BLOCKS, blocks(group));
    }

    @Test
    void anUnknownProblemIsNeverOk() throws CallException {
        assertEquals("degraded", read(groupWith("NOT_KNOWN_YET", true)).getState());
        assertTrue(blocks(read(groupWith("NOT_KNOWN_YET", false))));
    }

    @Test
    void whatALeaderOfThePreviousReleaseOmitsIsUnknown() {
        GroupStatus.Builder group = GroupFixtures.healthy(3);
        group.addSurvivesBuilder().setFailure("LOST_MACHINE").setVerdict("YES");
        REPORTED.set(group);
        String writes = "keeps accepting writes after a lost machine: unknown (the leader runs 0.7.0)";
        String risks = "the risks and the total of lost messages are unknown: the leader runs 0.7.0";

        CTL.expect(0, "group check", "The only group is ok");
        CTL.expect(0, "group describe broker-a", "C/broker-a is ok", writes, risks);
        CTL.expect(0, "group list -o json", "\"state\" : \"ok\"", "\"differingSettings\" : null");
        CTL.expect(
                1, "doctor", "warn   availability: C/broker-a: " + writes, "warn   not checked: C/broker-a: " + risks);
    }

    private static GroupStatus read(GroupStatus.Builder group) throws CallException {
        REPORTED.set(group);
        return Groups.named(CTL.client(), "broker-a");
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
