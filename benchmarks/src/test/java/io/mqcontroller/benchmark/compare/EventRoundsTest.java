package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventRoundsTest {
    @Test
    void routeRefreshesCoverTheIntervalFromItsMiddle() {
        assertEquals(List.of(15_000L), refreshDelaysMs(1));
        assertEquals(List.of(22_500L, 7_500L), refreshDelaysMs(2));
        assertEquals(List.of(15_000L, 9_000L, 21_000L, 3_000L, 27_000L), refreshDelaysMs(5));
    }

    private static List<Long> refreshDelaysMs(int rounds) {
        return IntStream.range(0, rounds)
                .mapToObj(round -> EventRounds.refreshDelayMs(round, rounds))
                .toList();
    }
}
