package io.mqcontroller.agent.rocketmq;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("stores")
class CutLogTest extends StoreScenario {
    /** The messages have one size, so one that was cut off begins where the last one ends that was copied over them. */
    @ParameterizedTest(name = "cut by RocketMQ itself: {0}")
    @ValueSource(booleans = {false, true})
    void whatWasCutOffIsNotBackAfterARestart(boolean byEpochs) throws Exception {
        StoreReplica old = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        StoreReplica next = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        old.lead(1, Set.of(1L));
        old.write("both", 5);
        next.follow(old, 1);
        next.awaitAllOf(old);
        next.lead(2, Set.of(2L));
        old.write("lost", 8);
        next.write("kept", 3);
        if (byEpochs) {
            next.fallSilent();
        }
        old.follow(next, 2);
        old.awaitAllOf(next);

        old.close();
        next.write("late", 9);
        old.open().follow(next, 2);
        old.awaitAllOf(next);
        old.assertSameAs(next);
    }
}
