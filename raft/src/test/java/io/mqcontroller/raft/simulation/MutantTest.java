package io.mqcontroller.raft.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that the invariants find each mutant within 2,000 seeds, mostly in the first few: checkers that find nothing
 * may be blind.
 */
@Tag("extended")
class MutantTest {
    private static final long SEEDS = 2_000;

    @ParameterizedTest
    @EnumSource(Mutant.class)
    void isFound(Mutant mutant) {
        assertTrue(seedThatFinds(mutant).isPresent(), () -> mutant + " was not found in " + SEEDS + " seeds");
    }

    static OptionalLong seedThatFinds(Mutant mutant) {
        return SeedSearch.find(mutant, SEEDS, seed -> finds(mutant, seed));
    }

    private static boolean finds(Mutant mutant, long seed) {
        Simulation simulation = Simulation.of(seed, mutant.create(), mutant.without());
        try {
            simulation.run();
            return false;
        } catch (SimulationFailure failure) {
            System.out.printf(
                    "mutant=%s seed=%d steps=%d found by %s%n", mutant, seed, simulation.steps(), failure.getCause());
            return true;
        }
    }
}
