package io.mqcontroller.agent.rocketmq.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    private long nowMs;
    private final Throttle throttle = new Throttle(1_000, () -> TimeUnit.MILLISECONDS.toNanos(nowMs));

    @Test
    void oneSlowRunDoesNotDelayTheNext() throws Exception {
        assertEquals(List.of(0L, 1_000L, 2_000L, 3_000L, 4_000L), startsOfRuns(500, 10, 500, 10, 10));
    }

    @Test
    void aTaskThatStaysSlowTakesATwentiethOfTheTime() throws Exception {
        assertEquals(List.of(0L, 1_000L, 11_000L, 21_000L), startsOfRuns(500, 500, 500, 500));
    }

    private List<Long> startsOfRuns(long... durationsMs) throws Exception {
        List<Long> starts = new ArrayList<>();
        for (; starts.size() < durationsMs.length && nowMs < 60_000; nowMs += 10) {
            throttle.run(false, () -> {
                starts.add(nowMs);
                nowMs += durationsMs[starts.size() - 1];
            });
        }
        return starts;
    }
}
