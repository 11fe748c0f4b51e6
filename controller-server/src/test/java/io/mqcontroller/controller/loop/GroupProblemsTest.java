package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.reports.ProblemReport;
import io.mqcontroller.controller.reports.ProblemReporter;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.ProblemStep;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests what operators are told of groups that are not well. */
class GroupProblemsTest {
    private static final long MIDNIGHT = 1_700_000_000_000L;

    private final CoreHarness h = CoreHarness.leading();
    private final Set<String> expectingOne = new HashSet<>();
    private final ProblemReporter reporter = new ProblemReporter(
            h.core::view, group -> expectingOne.contains(group.brokerName()), () -> MIDNIGHT + h.nowMs);

    private ProblemReport report() {
        h.pass(1_100);
        return reporter.get();
    }

    private static List<String> commands(GroupProblem problem) {
        return problem.getStepsList().stream()
                .map(ProblemStep::getCommand)
                .filter(command -> !command.isEmpty())
                .toList();
    }

    @Test
    void groupsThatAreWellAreNoProblem() {
        assertEquals("No group has registered yet", report().summary().getText());
        h.group("a", 2);
        assertEquals("The only group is ok", report().summary().getText());
        h.group("b", 2);
        assertEquals("All 2 groups are ok", report().summary().getText());
        assertEquals("ALL_WELL", report().summary().getCode());
    }

    @Test
    void aGroupWithoutMasterComesFirstWithItsTimeAndWhatToDo() {
        h.group("a", 2);
        h.group("b", 3);
        h.kill(h.broker("b", 3));
        h.pass(60_000);
        h.kill(h.broker("a", 2));
        h.kill(h.broker("a", 1));
        long diedAtMs = h.nowMs;
        h.pass(60_000);

        ProblemReport report = report();

        assertEquals("1 of 2 groups accepts no writes: a", report.summary().getText());
        assertEquals("NO_WRITES", report.summary().getCode());
        assertEquals(1, report.summary().getCritical());
        assertEquals(1, report.summary().getInfo());
        assertTrue(Math.abs(report.summary().getSinceWallMs() - MIDNIGHT - diedAtMs) <= 2_000, report.toString());
        assertEquals(
                List.of("NO_MASTER", "REPLICA_DEAD"),
                report.summary().getWorstList().stream()
                        .map(GroupProblem::getCode)
                        .toList());
        GroupProblem worst = report.summary().getWorst(0);
        assertTrue(worst.getText().contains("replica 1 is down"), worst.getText());
        assertEquals("/runbooks/BrokerGroupWithoutMaster", worst.getRunbook());
        assertEquals(
                List.of("mqctl group describe C/a", "mqctl group clean C/a --all --yes"), commands(worst), "by harm");
    }

    @Test
    void onlyWhereAReplicaThatLacksMessagesIsAliveAnUncleanElectionIsAChoice() {
        h.group("a", 2);
        int epoch = h.group("a").masterEpoch();
        h.alter("a", 1, epoch, CoreHarness.ids(1), h.group("a").syncStateSet().epoch())
                .value();
        h.kill(h.broker("a", 2));
        h.pass(60_000);
        h.kill(h.broker("a", 1));
        h.start(h.broker("a", 2));
        h.pass(15_000);

        GroupProblem problem = report().summary().getWorst(0);

        assertEquals("NO_MASTER", problem.getCode());
        assertEquals(
                List.of(
                        "mqctl group describe C/a",
                        "mqctl group elect C/a --unclean --dry-run",
                        "mqctl group elect C/a --unclean --yes"),
                commands(problem));
        assertTrue(
                problem.getStepsList().stream().anyMatch(step -> step.getRisk().contains("messages")));
    }

    @Test
    void sinceWhenIsKeptWhileTheEffectLastsAlsoUnderTheNextLeader() {
        h.group("a", 1);
        expectingOne.add("a");
        h.kill(h.broker("a", 1));
        h.pass(30_000);
        long since = report().summary().getSinceWallMs();

        h.follow(CoreHarness.OTHER);
        h.pass(5_000);
        h.lead(9);
        h.pass(30_000);

        assertEquals("NO_WRITES", report().summary().getCode());
        assertEquals(since, report().summary().getSinceWallMs());
    }

    @Test
    void aSingleReplicaIsAProblemUnlessItIsMeantSo() {
        h.group("a", 1);
        assertEquals(
                "1 of 1 group has no replica that could take over: a",
                report().summary().getText());
        assertTrue(commands(report().summary().getWorst(0)).contains("mqctl group expect C/a --replicas 1"));

        expectingOne.add("a");

        assertEquals("ALL_WELL", report().summary().getCode());
        assertEquals(List.of(), report().summary().getWorstList());
    }

    @Test
    void nothingIsWorkedOutTwiceForOneView() {
        h.group("a", 1);
        ProblemReport report = report();
        assertSame(report, reporter.get());
    }

    @Test
    void aNameCannotBreakOutOfItsCommand() {
        h.group("a $(reboot)'", 1);
        assertEquals(
                "mqctl group describe 'C/a $(reboot)'\\'''",
                commands(report().summary().getWorst(0)).get(0));
    }
}
