package io.mqcontroller.it.scenario.lifecycles;

import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the lifecycle campaign on real processes; docs/design/testing.md has its options. */
class LifecycleCampaignIT {
    static LongStream seeds() {
        long first = Long.getLong("lifecycle.seed", 1);
        return LongStream.range(first, first + Integer.getInteger("lifecycle.runs", 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void consumersGetEveryMessageFromEveryElectableReplica(long seed) throws IOException {
        LifecycleRun.run(LifecyclePlan.draw(seed));
    }
}
