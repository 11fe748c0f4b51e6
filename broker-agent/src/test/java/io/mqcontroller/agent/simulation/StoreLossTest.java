package io.mqcontroller.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a group of three loses no acknowledged message, and recovers, when one replica is no clean candidate. */
@Tag("extended")
class StoreLossTest {
    @ParameterizedTest
    @EnumSource(StoreLosses.Kind.class)
    void nothingAcknowledgedIsLost(StoreLosses.Kind kind) {
        for (long seed = 1; seed <= Long.getLong("seeds", 4); seed++) {
            Simulation.of(seed, Scenario.of(kind)).run();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theThirdReplicaTakesOverWhileTheOtherTwoAreAway(long seed) {
        Simulation simulation = Simulation.of(seed, Scenario.of(StoreLosses.Kind.SUCCESSOR_UNHEARD));
        simulation.begin();
        simulation.await("the master has died", () -> simulation.counters().containsKey(Counter.CRASHES));
        long tookMs = simulation.await(
                "a master accepts writes",
                () -> simulation.brokers().stream()
                        .anyMatch(broker -> broker.isRunning()
                                && broker.isMaster()
                                && broker.control().takesWrites()));
        assertTrue(tookMs < 4_000, "virtual time: " + tookMs);
    }
}
