package io.mqcontroller.agent.simulation;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that all invariants hold in each kind of {@link ReplicationFaults}. {@code -Dseeds=N} runs more seeds. */
@NullMarked
@Tag("extended")
class ReplicationFaultTest {
    @ParameterizedTest
    @EnumSource(ReplicationFaults.Kind.class)
    void theGroupStaysSafeAndPausesOnlyBriefly(ReplicationFaults.Kind kind) {
        for (long seed = 1; seed <= Long.getLong("seeds", 3); seed++) {
            Simulation.of(seed, Scenario.of(kind)).run();
        }
    }
}
