package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService.BrokerStarting;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.ProblemStep;
import io.mqcontroller.proto.controller.StartingBroker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what operators are told of groups that are not well. */
class GroupProblemsTest {
    private final CoreHarness h = CoreHarness.leading();

    private GroupProblems report() {
        h.pass(1_100);
        return h.problems();
    }

    private void expectOneReplicaIn(String name) {
        h.deliver(new ControllerEvent.OneReplicaExpected(List.of(name)));
    }

    private static List<String> commands(GroupProblem problem) {
        return problem.getStepsList().stream()
                .map(ProblemStep::getCommand)
                .filter(command -> !command.isEmpty())
                .toList();
    }

    @Test
    void groupsThatAreWellAreNoProblem() {
        assertEquals("No group has registered yet", report().getText());
        h.group("a", 2);
        assertEquals("The only group is ok", report().getText());
        h.group("b", 2);
        assertEquals("All 2 groups are ok", report().getText());
        assertEquals("ALL_WELL", report().getCode());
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

        GroupProblems report = report();

        assertEquals("1 of 2 groups accepts no writes: a", report.getText());
        assertEquals("NO_WRITES", report.getCode());
        assertEquals(1, report.getCritical());
        assertEquals(1, report.getInfo());
        assertTrue(Math.abs(report.getSinceWallMs() - diedAtMs) <= 2_000, report.toString());
        assertEquals(
                List.of("NO_MASTER", "REPLICA_DEAD"),
                report.getWorstList().stream().map(GroupProblem::getCode).toList());
        GroupProblem worst = report.getWorst(0);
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

        GroupProblem problem = report().getWorst(0);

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
        expectOneReplicaIn("a");
        h.kill(h.broker("a", 1));
        h.pass(30_000);
        long since = report().getSinceWallMs();

        h.follow(CoreHarness.OTHER);
        h.pass(5_000);
        h.lead(9);
        h.pass(30_000);

        assertEquals("NO_WRITES", report().getCode());
        assertEquals(since, report().getSinceWallMs());
    }

    @Test
    void aSingleReplicaIsAProblemUnlessItIsMeantSo() {
        h.group("a", 1);
        assertEquals("1 of 1 group has no replica that could take over: a", report().getText());
        assertTrue(commands(report().getWorst(0)).contains("mqctl group expect C/a --replicas 1"));

        expectOneReplicaIn("a");

        assertEquals("ALL_WELL", report().getCode());
        assertEquals(List.of(), report().getWorstList());
    }

    @Test
    void anUnchangedSummaryIsReused() {
        h.group("a", 1);
        GroupProblems report = report();
        assertSame(report, report());
    }

    @Test
    void aBrokerThatIsStartingIsWaitedForAndNeitherRestartedNorRemoved() {
        h.group("a", 2);
        CoreHarness.Broker slave = h.broker("a", 2);
        h.kill(slave);
        h.pass(2_000);
        assertEquals(List.of("LOOK", "START_REPLICAS", "REMOVE_REPLICA"), steps(report().getWorst(0)));
        assertEquals(Map.of("id", "2"), report().getWorst(0).getSteps(2).getValuesMap());

        reportStart("a", slave.address);

        GroupProblem problem = report().getWorst(0);
        assertEquals(List.of("LOOK", "AWAIT_START"), steps(problem));
        assertEquals(
                Map.of("where", "2 at " + slave.address), problem.getSteps(1).getValuesMap());
        assertEquals(Map.of("ids", "2", "master", "1", "masterEpoch", "1"), problem.getValuesMap());
        assertEquals("STARTING", problem.getReplicas(0).getState());
        assertTrue(problem.getText().endsWith("(replica 2 is starting)"), problem.getText());
        assertEquals(1, report().getStarting());
    }

    @Test
    void aClusterWithoutGroupsIsNotHealthyAndShowsItsStartingBrokers() {
        assertTrue(report().getFailsHealth());

        reportStart("a", "127.0.0.1:10911");

        assertEquals("No group has registered yet; 1 broker is starting", report().getText());
        h.group("a", 2);
        assertFalse(report().getFailsHealth());
    }

    private void reportStart(String name, String address) {
        StartingBroker broker = StartingBroker.newBuilder().setAddress(address).build();
        h.ask(RequestHandler::brokerStarting, new BrokerStarting(CoreHarness.key(name), broker, Origin.INTERNAL));
    }

    private static List<String> steps(GroupProblem problem) {
        return problem.getStepsList().stream().map(ProblemStep::getCode).toList();
    }

    @Test
    void aNameCannotBreakOutOfItsCommand() {
        h.group("a $(reboot)'", 1);
        assertEquals(
                "mqctl group describe 'C/a $(reboot)'\\'''",
                commands(report().getWorst(0)).get(0));
    }
}
