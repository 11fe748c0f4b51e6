package io.mqcontroller.it.reference;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.delivery.Check;
import io.mqcontroller.it.delivery.EventWindow;
import io.mqcontroller.it.delivery.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks which violations fail a run. */
class JudgementTest {
    @Test
    void aKillMayRepeatAMessageButNotLoseIt() {
        assertFalse(fails(Check.REPEATED, "TIMED-1", 150));
        assertTrue(fails(Check.LOST, "TIMED-1", 150));
    }

    @ParameterizedTest
    @EnumSource
    void withoutAFaultEveryViolationFails(Check check) {
        assertTrue(fails(check, "SYNC-1", 250));
    }

    @Test
    void aKillMayFailOnlyTheSendsInFlight() {
        assertFalse(fails(Check.FAILED_SEND, "SYNC-1", 150));
        assertTrue(fails(Check.FAILED_SEND, "SYNC-1", 151));
    }

    @Test
    void aLossOutsideAllWindowsFails() {
        assertTrue(fails(Check.LOST, "SYNC-1", 50));
        assertTrue(fails(Check.LOST, "SYNC-1", 350));
    }

    @Test
    void anOverloadExcusesAFailedSend() {
        assertFalse(fails(Check.FAILED_SEND, "SYNC-1", 151, new Overload(140, 190, 1)));
    }

    private static boolean fails(Check check, String key, long atMs, Overload... overloads) {
        return !Judgement.failures(
                        List.of(new Violation(check, key, atMs, "doctored")),
                        List.of(ReferenceEvent.MASTER_KILLED, ReferenceEvent.NO_FAULT),
                        List.of(new EventWindow("killed", 100, 150, 200), new EventWindow("none", 200, 250, 300)),
                        List.of(overloads))
                .isEmpty();
    }
}
