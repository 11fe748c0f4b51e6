package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.api.ControllerService.PauseElections;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.status.SurvivalMessages;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.Outlook;
import io.mqcontroller.proto.controller.Survival;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the answers about writes. Replica N and controller N-1 share the machine 10.1.0.N, and replica 1 is master. */
@NullMarked
class SurvivingWritesTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = new ArrayList<>();

    private void start(int size, int minimum) {
        for (int id = 1; id <= size; id++) {
            Agent agent = agents.unregistered("g", id);
            agent.broker.address = "10.1.0." + id + ":10911";
            agent.rule = AckRule.ALL_IN_SYNC;
            agent.report(minimum, 1, List.of());
            h.apply(agent.broker).value();
            agent.register().value();
            agent.beat().value();
            if (id == 1) {
                h.electFor(agent.broker).value();
            } else {
                agents.inSync("g", LongStream.rangeClosed(1, id).toArray());
            }
            replicas.add(agent);
        }
        agents.pass(1_000);
    }

    private void configure(int id, Consumer<DurabilitySettings.Builder> change) {
        Agent agent = replicas.get(id - 1);
        var status = agent.status.toBuilder();
        change.accept(status.getDurabilityBuilder());
        agent.status = status.build();
        agent.beat().value();
    }

    private static String text(Outlook outlook) {
        return (outlook.getVerdict() + " " + String.join(" ", outlook.getObstaclesList())).strip();
    }

    private Survival after(String failure) {
        return h.details("g").getSurvivesList().stream()
                .filter(survival -> survival.getFailure().equals(failure))
                .findFirst()
                .orElseThrow();
    }

    private String writesAfter(String failure) {
        return text(after(failure).getWrites());
    }

    private List<String> writesByMachine() {
        return h.details("g").getPlacesList().stream()
                .map(place -> text(place.getWrites()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"3, 2", "2, 1"})
    void aHealthyClusterSurvivesEverything(int size, int minimum) {
        start(size, minimum);
        assertEquals(
                List.of("YES YES", "YES YES", "YES YES", "YES YES"),
                h.details("g").getSurvivesList().stream()
                        .map(survival -> text(survival.getMessages()) + " " + text(survival.getWrites()))
                        .toList());
        assertEquals("YES", text(h.details("g").getWithoutQuorum()));
    }

    @Test
    void withOneOfThreeMachinesOffTheNextLossKeepsTheMessagesAndStopsTheWrites() {
        start(3, 2);
        replicas.get(2).kill();
        h.raft.silent = List.of("n2");
        agents.pass(10_000);
        agents.inSync("g", 1, 2);

        assertEquals("YES", after("LOST_MACHINE").getVerdict());
        assertEquals("YES", text(after("LOST_MACHINE").getMessages()));
        assertEquals("NO BELOW_MINIMUM NO_QUORUM", writesAfter("LOST_MACHINE"));
        assertEquals(List.of("NO BELOW_MINIMUM NO_QUORUM", "NO BELOW_MINIMUM NO_QUORUM", "YES"), writesByMachine());
        assertEquals("YES", writesAfter("POWER_CUT"));
    }

    @Test
    void aSilentControllerMakesTheOtherMachinesEssential() {
        start(3, 2);
        h.raft.silent = List.of("n2");

        assertEquals("YES", writesAfter("CRASH"));
        assertEquals(List.of("NO NO_QUORUM", "NO NO_QUORUM", "YES"), writesByMachine());
        assertEquals(
                List.of("10.1.0.1 [n0] NO NO_QUORUM", "10.1.0.2 [n1] NO NO_QUORUM", "10.1.0.3 [n2] YES"),
                SurvivalMessages.of(h.core.quorum()).stream()
                        .map(place ->
                                place.getMachine() + " " + place.getControllersList() + " " + text(place.getQuorum()))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "safe, 2000, YES",
        "safe, 1000, NO NO_QUORUM PEER_CANNOT_CONFIRM",
        "safe, 0, UNKNOWN NOT_REPORTED",
        "available, 1000, YES",
        "strict, 2000, NO NO_QUORUM STRICT_LEASE"
    })
    void theLeaseDecidesAboutAMachineWithOnlyControllers(String mode, long slavesLeaseMs, String expected) {
        start(3, 2);
        h.raft.hosts = Map.of("n0", "10.2.0.1", "n1", "10.2.0.1", "n2", "10.2.0.2");
        configure(1, settings -> settings.setLeaseMode(mode));
        configure(2, settings -> settings.setLeaseMs(slavesLeaseMs));

        assertEquals(List.of("YES", "YES", "YES"), writesByMachine());
        assertEquals(expected, writesAfter("LOST_MACHINE"));
        assertEquals(expected, text(h.details("g").getWithoutQuorum()));
    }

    @Test
    void controllersAtUnknownPlacesMatterOnlyIfTheyMayBeTheMajority() {
        start(3, 2);
        h.raft.hosts = Map.of("n0", "10.1.0.1", "n1", "10.2.0.2", "n2", "controller-2");
        assertEquals(List.of("UNKNOWN CONTROLLER_HOST_UNKNOWN", "YES", "YES"), writesByMachine());
    }

    @Test
    void aPausePreventsOnlyTheFailover() {
        start(3, 2);
        h.ask(RequestHandler::pauseElections, new PauseElections(Optional.empty(), 60_000, "alice", ""))
                .value();
        assertEquals(List.of("NO ELECTIONS_PAUSED", "YES", "YES"), writesByMachine());
        assertEquals("YES", writesAfter("POWER_CUT"));
        configure(1, settings -> settings.setSyncFlush(false));
        assertEquals("UNKNOWN PAUSED_WITHOUT_FLUSH", writesAfter("POWER_CUT"));
    }

    @Test
    void aDrainedSlaveTakesOverButAnUnfitOneMayFail() {
        start(2, 1);
        h.ask(RequestHandler::drain, new Drain(new Drain.BrokersOn("10.1.0.2"), Drain.Action.BEGIN_ALLOWING_DOWNTIME))
                .value();
        assertEquals("YES", writesAfter("CRASH"));
        replicas.get(1).unfit = "its disk is full";
        replicas.get(1).beat().value();
        assertEquals("UNKNOWN SUCCESSOR_UNFIT", writesAfter("CRASH"));
    }

    @Test
    void everyPossibleWinnerNeedsItsOwnCopies() {
        start(3, 2);
        configure(3, settings -> settings.setMinInSyncReplicas(3));
        assertEquals(List.of("NO BELOW_MINIMUM", "YES", "YES"), writesByMachine());
        configure(1, settings -> settings.setAllAck(false).setInSyncReplicas(3));
        assertEquals(List.of("NO BELOW_MINIMUM", "NO TOO_FEW_COPIES", "NO TOO_FEW_COPIES"), writesByMachine());
    }

    @Test
    void aSingleReplicaReturnsOnlyAfterAPowerCut() {
        start(1, 1);
        assertEquals("NO NO_SUCCESSOR", writesAfter("CRASH"));
        assertEquals("YES", writesAfter("POWER_CUT"));
    }

    @Test
    void aGroupThatIsDownSurvivesNothing() {
        start(3, 2);
        replicas.forEach(Agent::kill);
        agents.pass(10_000);
        assertEquals(List.of("NO NO_WRITES_NOW", "NO NO_WRITES_NOW", "NO NO_WRITES_NOW"), writesByMachine());
        assertEquals("NO NO_WRITES_NOW", writesAfter("POWER_CUT"));
        assertEquals("UNKNOWN NO_MASTER", text(after("LOST_MACHINE").getMessages()));
    }

    @Test
    void aNewLeaderPromisesNothingBeforeItHearsTheBrokers() {
        start(3, 2);
        h.deliver(new ControllerEvent.Following(2, Optional.empty()));
        h.lead(3);
        assertEquals(
                List.of("UNKNOWN NOT_REPORTED", "UNKNOWN NOT_REPORTED", "UNKNOWN NOT_REPORTED"), writesByMachine());
        assertEquals("UNKNOWN NOT_REPORTED", text(h.details("g").getWithoutQuorum()));
    }
}
