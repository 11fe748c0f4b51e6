package io.mqcontroller.agent.clients.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.decide.OverloadModel.Outcome;
import io.mqcontroller.agent.clients.decide.OverloadModel.Plan;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that service returns after a change of master, although the client never sends less. Times are simulated. */
@NullMarked
class OverloadSimulationTest {
    private static final long END_MS = 25_000;

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void serviceReturnsUnderUndiminishedLoad(long seed) {
        Random random = new Random(seed);
        long pauseMs = random.nextLong(6_000);
        Plan plan = new Plan(
                random.nextLong(3, 11),
                pauseMs,
                2,
                random.nextLong(2, 20),
                pauseMs + random.nextLong(6_000),
                seed % 2 == 0 ? -1 : random.nextLong(pauseMs + 1),
                OverloadModel.TIMEOUT_MS);
        assertRecovers(plan);
    }

    @Test
    void withoutDeadlinesTheCheckFails() {
        assertRecovers(new Plan(3, 1_500, 2, 15, 8_000, -1, OverloadModel.TIMEOUT_MS));
        assertThrows(AssertionError.class, () -> assertRecovers(new Plan(3, 1_500, 2, 15, 8_000, -1, 60_000)));
    }

    private static void assertRecovers(Plan plan) {
        OverloadModel model = new OverloadModel(plan).run(END_MS);
        for (Outcome send : model.outcomes) {
            assertTrue(
                    send.beganMs() < plan.warmAtMs() + 8_000
                            || (send.acknowledged() && send.endedMs() - send.beganMs() <= 500),
                    () -> plan + " has not recovered: " + send);
        }
        if (plan.resetAtMs() < 0) {
            assertEquals(0, model.timeouts, plan + ": the client must keep its connection");
            Set<Long> seconds = model.outcomes.stream()
                    .filter(Outcome::acknowledged)
                    .map(send -> send.endedMs() / 1_000)
                    .collect(Collectors.toSet());
            LongStream.range(plan.pauseMs() / 1_000 + 1, END_MS / 1_000)
                    .forEach(second ->
                            assertTrue(seconds.contains(second), plan + " acknowledges nothing in second " + second));
        }
    }

    @Test
    void beyondItsCapacityAMasterRejectsEarlyAndAcknowledgesTheRest() {
        OverloadModel model = new OverloadModel(new Plan(2, 0, 5, 5, 0, -1, OverloadModel.TIMEOUT_MS)).run(END_MS);
        List<Outcome> settled = model.outcomes.stream()
                .filter(send -> send.beganMs() >= END_MS - 10_000)
                .toList();

        assertEquals(0, model.timeouts);
        assertEquals(
                10_000 / 5.0,
                (double) settled.stream().filter(Outcome::acknowledged).count(),
                20);
        assertTrue(settled.stream().allMatch(send -> send.acknowledged() || send.endedMs() - send.beganMs() < 20));
    }
}
