package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StandstillTest {
    private static final long NEVER = -1;

    private final Standstill standstill = new Standstill(() -> this.stopped, this::processorMs, () -> this.starved);
    private boolean stopped;
    private boolean starved;
    private long nowMs = 1_000_000;
    private long beatMs;
    private int looks;
    private long processorMs;

    @BeforeEach
    void theProcessRuns() {
        run(1_000);
    }

    private void run(long forMs) {
        for (long untilMs = nowMs + forMs; nowMs < untilMs; ) {
            nowMs = Math.max(nowMs, standstill.dueMs());
            beatMs = nowMs;
            processorMs += 5;
            assertFalse(look(0));
        }
    }

    private long processorMs() {
        return processorMs;
    }

    private boolean look(long afterMs) {
        nowMs += afterMs;
        looks++;
        return standstill.look(nowMs, beatMs);
    }

    /** Without a beat: after how long it counts as standing still. */
    private long noticedAfterMs(long withinMs, long processorShare) {
        for (long beganMs = nowMs; nowMs - beganMs < withinMs; ) {
            long pauseMs = standstill.dueMs() - nowMs;
            processorMs += pauseMs * processorShare / 100;
            if (look(pauseMs)) {
                return nowMs - beganMs;
            }
        }
        return NEVER;
    }

    @Test
    void aStoppedProcessIsHungSoonWhateverItDidBefore() {
        assertEquals(NEVER, noticedAfterMs(500, 0));
        run(1_000);
        stopped = true;

        assertEquals(Standstill.STOPPED_MS, noticedAfterMs(5_000, 0));
    }

    @Test
    void aShorterStopPassesUnnoticed() {
        stopped = true;

        run(5_000);
    }

    @Test
    void aProcessThatWorksBetweenItsStopsIsNotHung() {
        stopped = true;

        assertEquals(NEVER, noticedAfterMs(5_000, 30));
    }

    @Test
    void aBrokerThatIsNotMasterIsNeverHungAndRarelyChecked() {
        beatMs = Pulse.RESTING;
        stopped = true;
        looks = 0;

        assertEquals(NEVER, noticedAfterMs(5_000, 0));
        assertTrue(looks <= 11, looks + " looks");
    }

    @Test
    void aProcessThatIsSilentAndIdleIsHung() {
        assertEquals(Standstill.SHORTEST_MS, noticedAfterMs(5_000, 0));
    }

    @Test
    void oneThatCollectsGarbageDoesNotStandStill() {
        assertEquals(NEVER, noticedAfterMs(5_000, 150));
    }

    @Test
    void oneThatWasSlowerBeforeGetsMoreTime() {
        assertEquals(NEVER, noticedAfterMs(500, 0));
        run(1_000);
        assertEquals(2 * 550, noticedAfterMs(5_000, 0));
    }

    @Test
    void aProcessThatABusyMachineStarvesIsNotHung() {
        starved = true;

        assertEquals(NEVER, noticedAfterMs(5_000, 2));
    }

    @Test
    void notForever() {
        assertEquals(NEVER, noticedAfterMs(500, 0));
        run(600_000);
        assertEquals(Standstill.SHORTEST_MS, noticedAfterMs(5_000, 0));
    }

    @Test
    void whoHasStoodStillHimselfBeginsAnew() {
        assertFalse(look(100_000), "the whole machine was suspended");
        assertTrue(noticedAfterMs(5_000, 0) >= Standstill.SHORTEST_MS);
    }
}
