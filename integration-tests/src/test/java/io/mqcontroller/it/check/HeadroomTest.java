package io.mqcontroller.it.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.stream.DoubleStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class HeadroomTest {
    private static final String BEFORE = "cpu  1 1 1 1 1 1 1 1 1 1";
    private static final String AFTER = "cpu  11 51 11 11 16 1 1 6 9 9";

    @Test
    void diskWaitsAndProcessesOfLowPriorityLeaveHeadroom() {
        assertEquals(new Headroom(0.25), Headroom.between(BEFORE, AFTER, false));
    }

    @Test
    void aTestOfLowPriorityCompetesWithThoseProcesses() {
        assertEquals(new Headroom(0.75), Headroom.between(BEFORE, AFTER, true));
    }

    @Test
    void theWaitEndsWithTheFirstHeadroom() {
        assertEquals(new Headroom(0.5), awaitThreeOf(0.9, 0.5, 0.1));
    }

    @Test
    void theWaitIsBounded() {
        assertFalse(awaitThreeOf(0.9, 0.9, 0.9, 0.1).isEnough());
    }

    private static Headroom awaitThreeOf(double... shares) {
        return Headroom.await(
                Headroom.SAMPLE.multipliedBy(3),
                DoubleStream.of(shares).mapToObj(Headroom::new).iterator()::next);
    }
}
