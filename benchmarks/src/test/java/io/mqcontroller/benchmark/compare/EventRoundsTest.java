package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.benchmark.compare.EventRounds.Turn;
import java.util.EnumSet;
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

    @Test
    void theRunsWithNewSlavesComeLast() {
        assertEquals(
                List.of(
                        new Turn(ComparedEvent.SWITCHOVER, 0),
                        new Turn(ComparedEvent.MASTER_KILLED, 0),
                        new Turn(ComparedEvent.SWITCHOVER, 1),
                        new Turn(ComparedEvent.MASTER_KILLED, 1),
                        new Turn(ComparedEvent.NEW_SUCCESSOR, 0),
                        new Turn(ComparedEvent.NEW_SUCCESSOR, 1)),
                EventRounds.schedule(
                        EnumSet.of(ComparedEvent.NEW_SUCCESSOR, ComparedEvent.MASTER_KILLED, ComparedEvent.SWITCHOVER),
                        2));
    }

    @Test
    void theOrderOfTheSystemsReversesInEachRound() {
        assertEquals(List.of("a", "b"), new Turn(ComparedEvent.SWITCHOVER, 0).order(List.of("a", "b")));
        assertEquals(List.of("b", "a"), new Turn(ComparedEvent.SWITCHOVER, 1).order(List.of("a", "b")));
    }

    private static List<Long> refreshDelaysMs(int rounds) {
        return IntStream.range(0, rounds)
                .mapToObj(round -> EventRounds.refreshDelayMs(round, rounds, 30_000))
                .toList();
    }
}
