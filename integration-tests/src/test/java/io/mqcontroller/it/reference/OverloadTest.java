package io.mqcontroller.it.reference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.delivery.Check;
import io.mqcontroller.it.delivery.Violation;
import io.mqcontroller.it.history.Send;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks which pauses count as the machine's fault, and what they excuse. */
@NullMarked
class OverloadTest {
    private static final Overload OVERLOAD = new Overload(10_000, 12_500, 1);

    @ParameterizedTest
    @CsvSource({"2500, 0.98, true", "2500, 0.6, false", "1500, 0.98, false", "600000, 0.98, false"})
    void onlyASaturatedPauseThatOutlastsTheHoldAndEndsSoonIsOne(long pauseMs, double busyShare, boolean expected) {
        List<Send> sends = List.of(
                new Send(0, 10, Send.Outcome.ACKNOWLEDGED, "SYNC-1", ""),
                new Send(20, 1_000, Send.Outcome.UNKNOWN, "SYNC-2", ""),
                new Send(1_000, 10 + pauseMs, Send.Outcome.ACKNOWLEDGED, "SYNC-3", ""));
        assertEquals(
                expected ? List.of(new Overload(10, 10 + pauseMs, busyShare)) : List.of(),
                Overload.among(sends, (fromMs, toMs) -> busyShare));
    }

    @ParameterizedTest
    @EnumSource
    void itExplainsOnlyFailedAndRepeatedSends(Check check) {
        assertEquals(
                check == Check.FAILED_SEND || check == Check.REPEATED,
                OVERLOAD.explains(new Violation(check, "SYNC-1", 11_000, "doctored")));
    }

    @Test
    void itAffectsOnlyTheSendsWithinATimeoutOfIt() {
        assertFalse(OVERLOAD.affects(7_000));
        assertTrue(OVERLOAD.affects(9_900));
        assertTrue(OVERLOAD.affects(12_600));
        assertFalse(OVERLOAD.affects(15_500));
    }
}
