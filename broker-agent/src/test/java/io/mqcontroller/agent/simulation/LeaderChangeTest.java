package io.mqcontroller.agent.simulation;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that all invariants hold in each kind of {@link LeaderChanges}. {@code -Dseeds=N} runs more seeds. */
@NullMarked
@Tag("extended")
class LeaderChangeTest {
    @ParameterizedTest
    @EnumSource(LeaderChanges.Kind.class)
    void healthyBrokersKeepTheirRoles(LeaderChanges.Kind kind) {
        for (long seed = 1; seed <= Long.getLong("seeds", 6); seed++) {
            Simulation.of(seed, Scenario.of(kind)).run();
        }
    }
}
