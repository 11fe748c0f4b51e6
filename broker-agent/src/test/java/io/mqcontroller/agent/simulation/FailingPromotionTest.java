package io.mqcontroller.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.state.BrokerGroup;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a group of three brokers accepts writes again while a broker fails every switch to master. Time is virtual. */
@Tag("extended")
class FailingPromotionTest {
    private Simulation simulation;
    private SimBroker master;
    private SimBroker failing;
    private SimBroker third;

    /** Even seeds run with all-ack, odd ones with asynchronous replication. */
    static LongStream seeds() {
        return LongStream.rangeClosed(1, 6);
    }

    private void start(long seed) {
        simulation = Simulation.of(seed, Plan.quiet(seed % 2 == 0, 300));
        simulation.begin();
        awaitAllInSync();
        pass(5_000);
        master = simulation.brokers().stream()
                .filter(SimBroker::isMaster)
                .findFirst()
                .orElseThrow();
        List<SimBroker> slaves =
                simulation.brokers().stream().filter(SimBroker::isSlave).toList();
        failing = slaves.get(0);
        third = slaves.get(1);
        failing.failPromotions(true);
    }

    private Optional<SimController> leader() {
        return simulation.controllers().stream()
                .filter(SimController::isReadyLeader)
                .findFirst();
    }

    private Optional<BrokerGroup> group() {
        return leader().flatMap(
                        leader -> leader.group(simulation.brokers().get(0).group()));
    }

    private int epoch() {
        return group().orElseThrow().masterEpoch();
    }

    private void awaitAllInSync() {
        simulation.await(
                "all are in sync",
                () -> group().filter(group -> group.syncStateSet().members().size() == 3)
                        .isPresent());
    }

    private void pass(long ms) {
        long untilMs = simulation.virtualMs() + ms;
        simulation.await("the time has passed", () -> simulation.virtualMs() >= untilMs);
    }

    private void awaitWritable(SimBroker broker) {
        simulation.await(
                broker.name + " accepts writes",
                () -> broker.isMaster() && broker.control().takesWrites());
    }

    private void switchOver() {
        leader().orElseThrow().switchOver(master.group(), failing.brokerId(), 3_000, 1_000);
    }

    private void awaitNextEpoch() {
        int before = epoch();
        simulation.await("a master is elected", () -> epoch() > before);
    }

    private List<Long> logOf(SimBroker broker, int size) {
        return IntStream.range(0, size).mapToObj(broker::messageAt).toList();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theOldMasterGetsTheRoleBackAndALaterSwitchoverSucceeds(long seed) {
        start(seed);
        int before = epoch();
        switchOver();
        awaitNextEpoch();
        List<Long> written = logOf(master, master.logSize());
        awaitWritable(master);
        awaitAllInSync();
        assertEquals(written, logOf(master, written.size()));
        failing.failPromotions(false);
        switchOver();
        pass(35_000);
        assertEquals(before + 2, epoch(), "an unfit replica is not tried again");
        assertFalse(simulation.counters().containsKey(Counter.SWITCHED_OVER));
        switchOver();
        simulation.await("success is reported", () -> simulation.counters().containsKey(Counter.SWITCHED_OVER));
        assertTrue(failing.isMaster() && failing.control().takesWrites());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theOldMasterGetsTheRoleBackFromAnotherLeader(long seed) {
        start(seed);
        switchOver();
        awaitNextEpoch();
        List<Long> written = logOf(master, master.logSize());
        leader().orElseThrow().crash();
        awaitWritable(master);
        assertEquals(written, logOf(master, written.size()));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFailoverEndsAtTheMemberThatCanBecomeMaster(long seed) {
        start(seed);
        third.suffers("it is not the first choice");
        pass(1_000);
        master.crash();
        awaitNextEpoch();
        assertEquals(
                failing.brokerId(), group().orElseThrow().master().orElseThrow().value());
        awaitWritable(third);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theOnlyCandidateIsRetriedWithABoundedBackoff(long seed) {
        start(seed);
        third.crash();
        pass(5_000);
        master.crash();
        pass(50_000);
        for (int i = 0; i < 4; i++) {
            int before = epoch();
            pass(40_000);
            // An attempt takes two epochs: the election, and the record that the group has no master.
            assertTrue(epoch() - before >= 2 && epoch() - before <= 4, before + " to " + epoch());
        }
        failing.failPromotions(false);
        awaitWritable(failing);
    }
}
