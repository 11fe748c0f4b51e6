package io.mqcontroller.agent.health.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.health.Counts;
import io.mqcontroller.proto.controller.SendCounts;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SendWindowTest {
    private SendWindow window = SendWindow.ofSends();
    private SendCounts total = SendCounts.getDefaultInstance();
    private int setEpoch;
    private long nowMs;
    private boolean everFailing;

    /** Adds these sends in each quarter of a second. */
    private void pass(long ms, int acknowledged, int late, int invalid) {
        for (long endMs = nowMs + ms; nowMs < endMs; nowMs += 250) {
            total = Counts.sends(
                    total.getAcknowledged() + acknowledged, total.getLate() + late, 0, 0, total.getInvalid() + invalid);
            window.observe(total, setEpoch, nowMs);
            everFailing |= window.isFailing();
        }
    }

    @Test
    void threeTimeoutsOfAFastProducerAreEnough() {
        pass(20_000, 1_000, 0, 0);
        for (int i = 0; i < 3; i++) {
            pass(2_250, 0, 0, 0);
            pass(250, 0, 1, 0);
        }
        assertTrue(window.isFailing());
        pass(2_000, 1, 0, 0);
        assertFalse(window.isFailing());
    }

    @Test
    void invalidSendsAFailingMinorityAndShortOutagesAreNoProblem() {
        pass(20_000, 0, 0, 50);
        pass(20_000, 6, 4, 0);
        for (int i = 0; i < 5; i++) {
            pass(3_000, 0, 100, 0);
            pass(8_000, 1, 0, 0);
        }
        assertFalse(everFailing);
    }

    @Test
    void successesBetweenTheFailuresDoNotHideThem() {
        pass(4_000, 0, 5, 0);
        pass(2_000, 5, 0, 0);
        pass(1_000, 0, 5, 0);
        assertTrue(window.isFailing());
    }

    @Test
    void aNewSyncStateSetEndsTheVerdictUntilTheNextFailure() {
        pass(6_000, 0, 1, 0);
        setEpoch++;
        pass(250, 0, 1, 0);
        assertFalse(window.isFailing());
        pass(250, 0, 1, 0);
        assertTrue(window.isFailing());
    }

    @Test
    void aFailureStaysReportedUntilASendSucceeds() {
        pass(6_000, 0, 1, 0);
        pass(600_000, 0, 0, 1);
        pass(10_000, 0, 0, 0);
        assertTrue(window.isFailing());
        assertEquals(SendCounts.getDefaultInstance(), window.recent());
        assertEquals("why", window.ifRelevant("why"));

        pass(250, 1, 0, 0);
        assertFalse(window.isFailing());
        assertEquals("", window.ifRelevant("why"));
    }

    @Test
    void oneSuccessRightAfterTheFailuresEndsTheVerdictOfAnIdleBroker() {
        pass(6_000, 0, 1, 0);
        pass(250, 1, 0, 0);
        pass(10_000, 0, 0, 0);
        assertFalse(window.isFailing());
    }

    @Test
    void rareSendsFailFromTheSecondFailureInARow() {
        for (int i = 0; i < 3; i++) {
            pass(250, 0, 1, 0);
            pass(250, 1, 0, 0);
            pass(300_000, 0, 0, 0);
        }
        pass(250, 0, 1, 0);
        pass(300_000, 0, 0, 0);
        assertFalse(everFailing);

        pass(250, 0, 1, 0);
        assertTrue(window.isFailing());
    }

    @Test
    void rejectedPullsAreForgottenOnceTheConsumersAreGone() {
        window = SendWindow.ofPulls();
        pass(6_000, 0, 1, 0);
        assertTrue(window.isFailing());

        pass(10_000, 0, 0, 0);
        assertFalse(window.isFailing());
    }

    @Test
    void aTrickleOfSuccessesDoesNotHideBurstsThatFail() {
        for (int i = 0; i < 6; i++) {
            pass(250, 1, 100, 0);
            pass(750, 1, 0, 0);
        }
        assertTrue(window.isFailing());
    }
}
