package io.mqcontroller.agent.health.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SyncWaitsTest {
    private final SyncWaits waits = new SyncWaits();
    private long end;
    private long synced;
    private long nowMs;

    /** Each sync covers what was written when it began. */
    private void sync(int times, long tookMs, int bytesPerSample) {
        for (int i = 0; i < times; i++) {
            long covered = end;
            for (long endMs = nowMs + tookMs; nowMs < endMs; nowMs += 250) {
                end += bytesPerSample;
                waits.observe(end, synced, nowMs);
            }
            synced = covered;
        }
    }

    @Test
    void aBusyLogThatIsNeverFullySyncedIsNotSlow() {
        sync(100, 500, 1 << 20);
        assertFalse(waits.isSlow());
    }

    @Test
    void repeatedLongSyncsAreSlowUntilAShortOneOrIdleness() {
        sync(4, 2_000, 1);
        assertTrue(waits.isSlow());
        sync(6, 250, 1);
        assertFalse(waits.isSlow());
        sync(4, 3_500, 1);
        assertTrue(waits.isSlow());
        sync(50, 250, 0);
        assertFalse(waits.isSlow());
        assertEquals(0, waits.longestMs());
    }

    @Test
    void aHungSyncIsSlowOnlyWhileItLasts() {
        end++;
        sync(1, 7_000, 0);
        assertTrue(waits.isSlow());
        sync(1, 250, 0);
        assertFalse(waits.isSlow());
    }

    @Test
    void aTruncationEndsTheWait() {
        waits.observe(100, 50, 0);
        waits.observe(50, 50, 60_000);
        assertFalse(waits.isSlow());
    }
}
