package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService.PauseElections;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.MachineStatus;
import io.mqcontroller.proto.controller.StopAnswer;
import io.mqcontroller.proto.controller.StopFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which drains the leader accepts. */
@NullMarked
class StopRuleTest {
    private final Site site = new Site();
    private final CoreHarness h = site.h;

    /** The list takes the groups' answers from their periodic statuses, and a drain computes them. */
    @AfterEach
    void theListOfMachinesAgreesWithTheDryRuns() {
        for (MachineStatus machine : site.machines()) {
            assertEquals(
                    site.ask(new Drain.WholeMachine(machine.getName()), Drain.Action.FORECAST)
                            .getStop(),
                    machine.getStop(),
                    machine.getName());
        }
    }

    private static List<String> texts(DrainReply reply) {
        return reply.getStop().getObstaclesList().stream()
                .map(StopFinding::getText)
                .toList();
    }

    private long drainedIn(String group) {
        return h.group(group).replicas().values().stream()
                .filter(Replica::drained)
                .count();
    }

    private void powerOff(Agent slave, long... left) {
        slave.kill();
        site.agents.all.forEach(agent -> agent.status = agent.status.toBuilder()
                .clearSlaves()
                .addAllSlaves(agent.status.getSlavesList().stream()
                        .filter(seen -> seen.getBrokerId() != slave.id().value())
                        .toList())
                .build());
        site.agents.pass(3_000);
        site.agents.inSync(slave.broker.group.brokerName(), left);
    }

    @Test
    void withOneOfThreeMachinesOffASecondIsRejected() {
        List<Agent> replicas = site.group("g", 2, 1, 2, 3);
        assertFalse(site.drain(3).getRejected());
        powerOff(replicas.get(2), 1, 2);
        h.raft.silent = List.of("n2");

        DrainReply second = site.drain(2);

        assertTrue(second.getRejected());
        assertEquals(
                List.of(
                        "the controllers would lose their majority (already drained: n2)",
                        CoreHarness.key("g")
                                + " would not accept writes: fewer in-sync replicas than minInSyncReplicas would be left"
                                + " (already drained: 10.1.0.3:10003)"),
                texts(second));
        assertFalse(
                second.getReplicas(0).getDrained() || second.getControllers(0).getDrained());
        assertEquals(1, drainedIn("g"));
        assertEquals("YES", site.forecast(3), "the drain of the machine that is off can be repeated");
    }

    @Test
    void whatIsDownCountsLikeWhatIsDrained() {
        powerOff(site.group("g", 2, 1, 2, 3).get(2), 1, 2);
        h.raft.silent = List.of("n2");
        DrainReply reply = site.drain(1);
        assertEquals(
                "the controllers would lose their majority (already down: n2)",
                texts(reply).getFirst());
        assertTrue(texts(reply).getLast().endsWith("(already down: 10.1.0.3:10003)"), reply::toString);
        assertFalse(site.drain(3).getRejected());
    }

    @Test
    void ofTwoConflictingDrainsInOneTurnTheSecondIsRejected() {
        site.group("g", 2, 11, 12, 13);
        Answer<DrainReply> first = new Answer<>();
        Answer<DrainReply> second = new Answer<>();
        h.deliver(
                new ControllerEvent.Ask<>(
                        RequestHandler::drain,
                        new Drain(new Drain.WholeMachine(Site.host(12)), Drain.Action.BEGIN),
                        first::set),
                new ControllerEvent.Ask<>(
                        RequestHandler::drain,
                        new Drain(new Drain.OneReplica(CoreHarness.key("g"), new BrokerId(3)), Drain.Action.BEGIN),
                        second::set));
        assertEquals(
                List.of(false, true),
                List.of(first.value().getRejected(), second.value().getRejected()));
    }

    @Test
    void theOverrideDrainsAndTheFirstDrainThenLearnsOfIt() {
        site.group("g", 2, 11, 12, 13);
        assertTrue(site.drain(12).getChanged());
        DrainReply forced = site.ask(new Drain.WholeMachine(Site.host(13)), Drain.Action.BEGIN_ALLOWING_DOWNTIME);
        assertEquals("NO WRITES_STOP:BELOW_MINIMUM", Site.codes(forced.getStop()));
        assertTrue(forced.getChanged() && !forced.getRejected());

        DrainReply repeated = site.drain(12);
        assertTrue(repeated.getRejected() && repeated.getReplicas(0).getDrained());

        site.undrain(13);
        assertFalse(site.drain(12).getRejected());
    }

    @Test
    void aDryRunChangesNothingAndNamesTheSuccessors() {
        site.group("g", 1, 1, 1, 2);
        int entries = h.raft.log.size();
        DrainReply forecast = site.ask(new Drain.WholeMachine(Site.host(1)), Drain.Action.FORECAST);
        assertEquals(List.of(3L), forecast.getReplicas(0).getSuccessorsList());
        assertTrue(forecast.getControllers(0).getLeads());
        assertEquals(entries, h.raft.log.size());
    }

    @Test
    void twoReplicasOnOneMachineStopTogether() {
        site.group("g", 2, 11, 12, 12);
        assertEquals("YES", site.forecast(11));
        assertEquals("NO WRITES_STOP:BELOW_MINIMUM", site.forecast(12));
    }

    @Test
    void onlyTheGroupsOnTheMachineCount() {
        powerOff(site.group("broken", 2, 11, 12).get(1), 1);
        site.group("healthy", 1, 13, 14);
        assertEquals("NO WRITES_STOP:NO_WRITES_NOW", site.forecast(11));
        assertEquals("YES", site.forecast(13));
    }

    @Test
    void aGroupWithoutALiveReplicaBlocksNothing() {
        site.group("gone", 1, 11, 12).forEach(Agent::kill);
        site.agents.pass(3_000);
        assertEquals("YES", site.forecast(11));
    }

    @Test
    void theOnlyReplicaMayNotStop() {
        site.group("g", 1, 11);
        assertEquals("NO WRITES_STOP:NO_SUCCESSOR", site.forecast(11));
    }

    @Test
    void aLearnerMayAlwaysStopAndReplacesNoMember() {
        site.group("g", 2, 11, 12);
        Agent learner = site.join("g", 3, 2, 13);
        learner.learner = true;
        learner.beat().value();
        site.ask(new Drain.BrokersOn(Site.host(12)), Drain.Action.BEGIN_ALLOWING_DOWNTIME);
        assertEquals("NO WRITES_STOP:BELOW_MINIMUM", site.forecast(12));
        assertEquals("YES", site.forecast(13));
    }

    @Test
    void anUnsetMinimumThatAThirdReplicaWouldRaiseCounts() {
        site.group("g", 1, 11, 12);
        site.join("g", 3, 1, 13);
        assertFalse(site.drain(13).getRejected());
        assertEquals("YES", site.forecast(12), "the minimum of 1 is set");

        site.agents.all.forEach(agent ->
                Site.report(agent, status -> status.getDurabilityBuilder().setMinimumFollowsGroup(true)));
        assertEquals("UNKNOWN WRITES_IN_DOUBT:MINIMUM_MAY_RISE", site.forecast(12));
        site.undrain(13);
        assertEquals("YES", site.forecast(12));
    }

    @Test
    void weakDurabilityPausedElectionsAndAClosedGroupDoNotBlockASwitchover() {
        for (Agent agent : site.group("g", 1, 11, 12)) {
            Site.report(agent, status -> {
                status.getDurabilityBuilder().setAllAck(false).setSyncFlush(false);
                status.getHealthBuilder().setReadOnly(true);
            });
        }
        h.ask(RequestHandler::pauseElections, new PauseElections(Optional.empty(), 60_000, "ann", ""))
                .value();
        assertEquals("YES", site.forecast(11));
    }

    @Test
    void aMasterWhoseOnlySuccessorIsUnfitIsInDoubt() {
        Agent slave = site.group("g", 1, 11, 12).get(1);
        slave.unfit = "its disk is full";
        slave.beat().value();
        assertEquals("UNKNOWN WRITES_IN_DOUBT:SUCCESSOR_UNFIT", site.forecast(11));
        assertEquals("YES", site.forecast(12));
    }

    @Test
    void unmodifiedBrokersGetWarnings() {
        h.group("plain", 2);
        assertEquals(
                "YES !SETTINGS_UNKNOWN !MASTER_WITHOUT_AGENT",
                Site.codes(site.ask(new Drain.OneReplica(CoreHarness.key("plain"), new BrokerId(1)), Drain.Action.BEGIN)
                        .getStop()));
        assertTrue(site.ask(new Drain.OneReplica(CoreHarness.key("plain"), new BrokerId(2)), Drain.Action.BEGIN)
                .getRejected());
    }

    @Test
    void aNewLeaderKnowsTheDrainsAndWaitsForHeartbeats() {
        site.group("g", 2, 11, 12, 13);
        site.drain(12);
        site.drain(2);
        h.follow(CoreHarness.OTHER);
        h.lead(7);
        assertEquals("UNKNOWN LIVENESS_UNKNOWN", site.forecast(12));
        assertEquals("UNKNOWN LIVENESS_UNKNOWN", site.forecast(2), "its name server is not known yet");

        site.agents.pass(600);
        assertEquals("YES", site.forecast(12));
        assertEquals("NO WRITES_STOP:BELOW_MINIMUM", site.forecast(13));
        assertEquals("NO QUORUM_LOST", site.forecast(3));
    }

    @Test
    void withFewerThanThreeVotersOnlyTheBrokersMayStop() {
        h.raft.voters = List.of("n0");
        site.group("g", 1, 2, 1);
        assertEquals("NO QUORUM_LOST", site.forecast(1));
        DrainReply brokers = site.ask(new Drain.BrokersOn(Site.host(1)), Drain.Action.BEGIN);
        assertTrue(brokers.getChanged() && brokers.getControllersCount() == 0);
    }

    @Test
    void aControllerOnALoopbackAddressCountsAsElsewhere() {
        h.raft.hosts = Map.of("n0", "127.0.0.1", "n1", "127.0.0.1", "n2", "127.0.0.1");
        site.group("g", 1, 11, 12);
        assertEquals("YES !CONTROLLER_PLACE_UNKNOWN", site.forecast(11));
        assertEquals(
                "NO QUORUM_LOST",
                Site.codes(site.list().named("127.0.0.1").orElseThrow().getStop()));

        h.group("local", 1);
        DrainReply local = site.ask(new Drain.WholeMachine("127.0.0.1"), Drain.Action.FORECAST);
        assertEquals(List.<DrainedController>of(), local.getControllersList());
    }

    @Test
    void oneNameServerMustRemain() {
        site.group("g", 1, 11, 12);
        site.useNameServers("10.1.0.21:9876", "10.1.0.22:9876");
        assertTrue(site.drain(21).getNameServers(0).getDrained());
        assertEquals(
                List.of(
                        "none of the name servers 10.1.0.21:9876, 10.1.0.22:9876 would be left (already drained: 10.1.0.21:9876)"),
                texts(site.drain(22)));

        site.undrain(21);
        assertEquals("YES", site.forecast(22));
        Site.report(
                site.agents.all.getFirst(),
                status -> status.getHealthBuilder().addFailedChecksBuilder().setAddress("10.1.0.21:9876"));
        assertEquals("NO NO_NAME_SERVER", site.forecast(22));

        site.useNameServers("namesrv.example.com:9876");
        assertEquals("YES !NAME_SERVER_PLACE_UNKNOWN", site.forecast(12));
    }

    @Test
    void anAnswerNamesAtMostTwentyObstacles() {
        for (int group = 0; group < 25; group++) {
            site.group("g" + group, 1, 11);
        }
        StopAnswer stop = site.drain(11).getStop();
        assertEquals(List.of(20, 5), List.of(stop.getObstaclesCount(), stop.getMoreObstacles()));
    }

    @Test
    void ofTwentyGroupsOnSixtyMachinesOneMachineOfEachMayStop() {
        for (int group = 0; group < 20; group++) {
            site.group("g" + group, 2, 3 * group + 1, 3 * group + 2, 3 * group + 3);
        }
        site.useNameServers("10.1.0.1:9876", "10.1.0.2:9876", "10.1.0.3:9876");
        MachineStatus first = site.list().named(Site.host(1)).orElseThrow();
        assertEquals(
                List.of(1, 1, 1, 1),
                List.of(
                        first.getControllersCount(),
                        first.getNameServersCount(),
                        first.getReplicaCount(),
                        first.getMasterCount()));

        int accepted = 0;
        for (int machine = 60; machine >= 1; machine--) {
            accepted += site.drain(machine).getRejected() ? 0 : 1;
        }

        assertEquals(20, accepted);
        List<MachineStatus> machines = site.machines();
        assertEquals(60, machines.size());
        machines.forEach(machine -> assertEquals(
                machine.getDrainedCount() == 1 ? "YES" : "NO", machine.getStop().getVerdict(), machine.getName()));
        assertEquals(
                machines.subList(30, 60),
                site.list().page(machines.get(29).getName()).getMachinesList());
    }
}
