package io.mqcontroller.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.raft.simulation.Chance;
import io.mqcontroller.raft.simulation.LongProperty;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Brings brokers with logs from before under controllers: {@code -DfirstSeed} (1) and the {@code -Dseeds} (100) from
 * there, or one, {@code -Dseed}.
 */
class UpgradeSimulationTest {
    private static final long FEW_SEEDS = 4;
    private static final long QUIET_SEEDS = 20;

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("extended")
    void nothingIsLostThatTheFirstMasterHad(long seed) {
        Simulation.of(seed, UpgradeSimulationTest::plan).run();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewSeeds")
    void bothHoldWithAFewSeeds(long seed) {
        nothingIsLostThatTheFirstMasterHad(seed);
        theLongestLogWins(seed);
    }

    private static Plan plan(Chance chance) {
        return Plan.draw(chance).with(new Upgrade(true, chance.permille(500)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("firstSeeds")
    @Tag("extended")
    void theLongestLogWins(long seed) {
        Simulation simulation = Simulation.of(seed, Plan.quiet(true, 300).with(new Upgrade(true, false)));
        // A broker without data does not wait for others: it may be the first of a new group.
        simulation.brokers().stream()
                .filter(broker -> broker.logSize() == 0)
                .forEach(broker -> broker.log().append(-1));
        int longest =
                simulation.brokers().stream().mapToInt(SimBroker::logSize).max().orElseThrow();
        simulation.begin();
        simulation.await("a master", () -> simulation.brokers().stream().anyMatch(SimBroker::isMaster));
        SimBroker master = simulation.brokers().stream()
                .filter(SimBroker::isMaster)
                .findFirst()
                .orElseThrow();
        assertEquals(longest, master.logSize(), master.name);
    }

    static LongStream fewSeeds() {
        return seeds().limit(FEW_SEEDS);
    }

    static LongStream firstSeeds() {
        return seeds().limit(QUIET_SEEDS);
    }

    static LongStream seeds() {
        if (LongProperty.SEED.isSet()) {
            return LongStream.of(LongProperty.SEED.orElse(0));
        }
        long first = LongProperty.FIRST_SEED.orElse(1);
        return LongStream.range(first, first + LongProperty.SEEDS.orElse(100));
    }
}
