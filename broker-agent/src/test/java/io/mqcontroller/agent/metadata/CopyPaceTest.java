package io.mqcontroller.agent.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CopyPaceTest {
    private final CopyPace pace = new CopyPace();

    @Test
    void oneSlowCopyDoesNotDelayTheNext() {
        assertEquals(List.of(0L, 1_000L, 2_000L, 3_000L, 4_000L), startsOfCopies(500, 10, 500, 10, 10));
    }

    @Test
    void aCopyThatStaysSlowTakesATwentiethOfTheTime() {
        assertEquals(List.of(0L, 1_000L, 11_000L, 21_000L), startsOfCopies(500, 500, 500, 500));
    }

    private List<Long> startsOfCopies(long... durationsMs) {
        List<Long> starts = new ArrayList<>();
        long nowMs = 0;
        for (long durationMs : durationsMs) {
            nowMs += pace.dueInMs(nowMs);
            starts.add(nowMs);
            pace.onCopied(nowMs, nowMs + durationMs);
            nowMs += durationMs;
        }
        return starts;
    }
}
