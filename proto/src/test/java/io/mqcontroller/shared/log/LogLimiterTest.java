package io.mqcontroller.shared.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogLimiterTest {

    private final LogLimiter limiter = new LogLimiter(2, 1_000);

    @Test
    void aReasonIsLoggedOnceInAnIntervalAndHidesNoOther() {
        assertTrue(limiter.admits("a", -500));
        assertFalse(limiter.admits("a", 0));
        assertTrue(limiter.admits("b", 0));
        assertFalse(limiter.admits("a", 499));
        assertTrue(limiter.admits("a", 500));
        assertEquals(2, limiter.takeSkipped());
        assertEquals(0, limiter.takeSkipped());
    }

    @Test
    void aClientThatInventsReasonsDoesNotFloodTheLog() {
        assertEquals(
                2,
                IntStream.range(0, 10_000)
                        .filter(i -> limiter.admits("reason " + i, 0))
                        .count());
        assertTrue(limiter.admits("another", 1_000));
    }

    @Test
    void eventsWithoutAReasonShareTheLimit() {
        LogLimiter hourly = new LogLimiter(3, 3_600_000);
        assertEquals(3, IntStream.range(0, 10).filter(i -> hourly.admits()).count());
    }
}
