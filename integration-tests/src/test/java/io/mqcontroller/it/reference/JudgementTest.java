package io.mqcontroller.it.reference;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.check.Headroom;
import io.mqcontroller.it.delivery.Check;
import io.mqcontroller.it.delivery.ConsumerKind;
import io.mqcontroller.it.delivery.Delivery;
import io.mqcontroller.it.delivery.EventWindow;
import io.mqcontroller.it.delivery.Violation;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.reference.Judgement.Trial;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

/** Checks which violations fail a run. */
class JudgementTest {
    private static final Headroom IDLE = new Headroom(0.1);
    private static final Headroom SATURATED = new Headroom(0.9);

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
    void onlyASendInFlightAtAKillMayWaitForItsTimeout() {
        concludeKill("SYNC-1", 1_000, 16_000, "RemotingTimeoutException", 0);

        assertThrows(AssertionError.class, () -> concludeKill("SYNC-1", 1_000, 16_000, "MQBrokerException", 0));
        assertThrows(AssertionError.class, () -> concludeKill("SYNC-1", 1_001, 16_001, "RemotingTimeoutException", 0));
    }

    @Test
    void aRequestMayFailOnlyWhileItsConsumerAwaitsTheTimeoutOfAPull() {
        concludeKill("REQUEST-1", 9_000, 12_000, "RequestTimeoutException", 31_000);

        for (long deliveredMs : List.of(9_100L, 37_000L)) {
            assertThrows(
                    AssertionError.class,
                    () -> concludeKill("REQUEST-1", 9_000, 12_000, "RequestTimeoutException", deliveredMs));
        }
        assertThrows(
                AssertionError.class, () -> concludeKill("SYNC-1", 9_000, 12_000, "RemotingTimeoutException", 31_000));
    }

    private static void concludeKill(String key, long startMs, long endMs, String error, long deliveredMs) {
        Judgement.conclude(
                List.of(new Trial(ReferenceEvent.MASTER_KILLED, IDLE, new EventWindow("killed", 0, 1_000, 40_000))),
                List.of(new Violation(Check.FAILED_SEND, key, startMs, error)),
                Send.parse(List.of("SEND " + startMs + " " + endMs + " unknown " + key + " -1 -1 " + error)),
                List.of(new Delivery(deliveredMs, deliveredMs, ConsumerKind.PUSH, 1, key, "a-0")));
    }

    @Test
    void aLossOutsideAllWindowsFails() {
        assertTrue(fails(Check.LOST, "SYNC-1", 50));
        assertTrue(fails(Check.LOST, "SYNC-1", 350));
    }

    @Test
    void aHangMayFailSendsForFiveSeconds() {
        List<Trial> hang =
                List.of(new Trial(ReferenceEvent.MASTER_HANGS, IDLE, new EventWindow("hang", 0, 1_000, 40_000)));

        conclude(hang, Check.FAILED_SEND, "SYNC-1", 3_000, 6_000);
        assertThrows(AssertionError.class, () -> conclude(hang, Check.FAILED_SEND, "SYNC-1", 3_001, 6_001));
        assertThrows(AssertionError.class, () -> conclude(hang, Check.FAILED_SEND, "SYNC-1", 500, 600));
    }

    @Test
    void aSaturatedMachineNeverPasses() {
        assertThrows(
                TestAbortedException.class,
                () -> Judgement.conclude(trials(SATURATED), List.of(), List.of(), List.of()));
        assertThrows(
                TestAbortedException.class, () -> conclude(trials(SATURATED), Check.FAILED_SEND, "SYNC-1", 151, 152));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"FAILED_SEND", "REPEATED"})
    void aSaturatedMachineHidesNoLossOrDisorder(Check check) {
        assertThrows(AssertionError.class, () -> conclude(trials(SATURATED), check, "SYNC-1", 151, 152));
    }

    @Test
    void saturationBeforeOneEventHidesNothingAtAnother() {
        assertThrows(AssertionError.class, () -> conclude(trials(SATURATED), Check.FAILED_SEND, "SYNC-1", 250, 251));
    }

    private static boolean fails(Check check, String key, long atMs) {
        try {
            conclude(trials(IDLE), check, key, atMs, atMs + 1);
            return false;
        } catch (AssertionError e) {
            return true;
        }
    }

    private static List<Trial> trials(Headroom beforeKill) {
        return List.of(
                new Trial(ReferenceEvent.MASTER_KILLED, beforeKill, new EventWindow("killed", 100, 150, 200)),
                new Trial(ReferenceEvent.NO_FAULT, IDLE, new EventWindow("none", 200, 250, 300)));
    }

    private static void conclude(List<Trial> trials, Check check, String key, long startMs, long endMs) {
        Judgement.conclude(
                trials,
                List.of(new Violation(check, key, startMs, "doctored")),
                Send.parse(List.of("SEND " + startMs + " " + endMs + " unknown " + key + " -1 -1 doctored")),
                List.of());
    }
}
