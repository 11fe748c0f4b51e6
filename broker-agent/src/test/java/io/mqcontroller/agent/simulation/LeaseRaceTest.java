package io.mqcontroller.agent.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that all invariants hold in each kind of {@link LeaseRace}, and that the group recovers. {@code -Dseeds=N} runs more. */
@Tag("extended")
class LeaseRaceTest {
    @ParameterizedTest
    @EnumSource(LeaseRace.Kind.class)
    void theOldMasterStopsBeforeItsSuccessorBegins(LeaseRace.Kind kind) {
        for (long seed = 1; seed <= Long.getLong("seeds", 5); seed++) {
            Simulation.of(seed, Scenario.of(kind)).run();
        }
    }
}
