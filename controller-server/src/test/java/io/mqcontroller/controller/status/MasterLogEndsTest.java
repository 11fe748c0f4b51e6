package io.mqcontroller.controller.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class MasterLogEndsTest {
    private final MasterLogEnds ends = new MasterLogEnds();

    @Test
    void sinceWhenTheLogGoesFurtherIsKnownForEachOffset() {
        ends.add(100, 1_000);
        ends.add(200, 2_000);
        ends.add(200, 3_000);
        ends.add(300, 4_000);

        assertEquals(1_000, ends.beyondSinceMs(0));
        assertEquals(2_000, ends.beyondSinceMs(100));
        assertEquals(4_000, ends.beyondSinceMs(200));
        assertEquals(Long.MAX_VALUE, ends.beyondSinceMs(300));
        assertEquals(-1, ends.endAt(999));
        assertEquals(200, ends.endAt(3_999));
    }

    @Test
    void hoursFitInAndTheEndIsTheFinest() {
        int seconds = 4 * 3_600;
        for (int second = 0; second < seconds; second++) {
            ends.add(second * 10L, second * 1_000L);
        }

        assertEquals((seconds - 3) * 1_000L, ends.beyondSinceMs((seconds - 4) * 10L));
        long hourAgo = (seconds - 3_600) * 1_000L;
        long told = ends.beyondSinceMs((seconds - 3_601) * 10L);
        assertTrue(told >= hourAgo, "never longer than it was");
        assertEquals(0, ends.beyondSinceMs(-1));
    }

    @Test
    void aLogThatWasCutBeginsAnew() {
        ends.add(300, 1_000);
        ends.add(100, 2_000);

        assertEquals(2_000, ends.beyondSinceMs(0));
        assertEquals(Long.MAX_VALUE, ends.beyondSinceMs(100));
    }
}
