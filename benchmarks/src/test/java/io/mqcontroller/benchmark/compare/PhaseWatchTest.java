package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.history.Send;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PhaseWatchTest {

    private static final List<Send> SENDS = LongStream.of(0, 5_000, 5_050, 5_900, 5_910, 5_960)
            .mapToObj(ms -> new Send(ms, ms, Send.Outcome.ACKNOWLEDGED, "m", ""))
            .toList();

    @Test
    void splitsTheGapAroundTheElection() {
        assertEquals(
                List.of(150L, 600L, 100L),
                List.copyOf(PhaseWatch.split(SENDS, 5_200, 5_800).values()));
    }

    @Test
    void endsThePhasesWithTheGapWhenAPollIsLate() {
        assertEquals(
                List.of(850L, 0L, 0L),
                List.copyOf(PhaseWatch.split(SENDS, 5_920, 5_950).values()));
    }

    /** An unmodified master acknowledges until it learns of its successor. */
    @Test
    void aGapCanBeginAfterTheElection() {
        assertEquals(
                List.of(0L, 750L, 100L),
                List.copyOf(PhaseWatch.split(SENDS.subList(1, 6), 5_020, 5_800).values()));
    }
}
