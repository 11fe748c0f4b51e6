package io.mqcontroller.agent.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that all invariants hold in each kind of {@link Incident}, and that the group recovers. {@code -Dseeds=N} runs more. */
@Tag("extended")
class IncidentSimulationTest {
    @ParameterizedTest
    @EnumSource(Incident.Kind.class)
    void theGroupStaysSafeAndRecovers(Incident.Kind kind) {
        for (long seed = 1; seed <= Long.getLong("seeds", 6); seed++) {
            Simulation.of(seed, Scenario.of(kind)).run();
        }
    }
}
