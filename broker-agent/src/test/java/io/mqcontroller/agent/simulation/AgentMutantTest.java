package io.mqcontroller.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.raft.simulation.SeedSearch;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the invariants find each mutant within 1,000 seeds: checkers that find nothing may be blind. */
@Tag("extended")
class AgentMutantTest {
    private static final int SEEDS = 1_000;

    @ParameterizedTest
    @EnumSource(value = Mutant.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void isFound(Mutant mutant) {
        assertTrue(
                SeedSearch.find(mutant, SEEDS, seed -> finds(mutant, seed)).isPresent(),
                () -> mutant + " was not found in " + SEEDS + " seeds");
    }

    private static boolean finds(Mutant mutant, long seed) {
        Simulation simulation = Simulation.of(seed, mutant);
        try {
            simulation.run();
            return false;
        } catch (SimulationFailure failure) {
            String by;
            if (failure.getCause() instanceof InvariantViolation violation) {
                by = violation.invariant();
            } else if (failure.getCause() instanceof MissedDeadline && mutant.showsByStandstill()) {
                by = "standstill";
            } else {
                return false;
            }
            System.out.printf("mutant=%s seed=%d steps=%d found by %s%n", mutant, seed, simulation.steps(), by);
            return true;
        }
    }
}
