package io.mqcontroller.it.scenario.lifecycles;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the reference application on the stores that a lifecycle campaign leaves, and damages one of them. It has the options of {@link LifecycleCampaignIT}. */
@NullMarked
class LifecycleApplicationIT {
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("io.mqcontroller.it.scenario.lifecycles.LifecycleCampaignIT#seeds")
    void everyReplicaServesTheApplicationAsMaster(long seed) throws IOException {
        LifecycleRun.runAndServeApplication(LifecyclePlan.draw(seed));
    }
}
