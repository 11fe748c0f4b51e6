package io.mqcontroller.it.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DisruptionTrackerTest {
    private final History recorded = new History();
    private final DisruptionTracker tracker = new DisruptionTracker(recorded);

    @Test
    void countsSendsInFlightAndIgnoresEarlierEvents() {
        add("OPENED 0 a", ok(0, 0, 5), "SEND 50 55 refused m-1 -1 -1 code=14", "BUSY 60", ok(2, 8_950, 8_955));
        add("SEND 8990 9100 unknown m-3 0 2 FLUSH_SLAVE_TIMEOUT", "SEND 9050 9200 refused m-4 -1 -1 code=14");
        add("CLOSED 9060 a", "OPENED 9070 a", "BUSY 9080", ok(5, 9_100, 9_555));
        add(received(0, 5000), received(2, 9700), received(2, 9900), received(3, 9990));
        List<Send> others = History.of(List.of(ok(0, 9_000, 9_001), "SEND 9000 9300 unknown c -1 -1 code=14"))
                .sends();

        assertEquals(
                new Disruption(true, 600, 200, 300, Map.of("FLUSH_SLAVE_TIMEOUT", 1L, "code=14", 2L), 1, 1, 1, 0, 745),
                tracker.disruption(9_000, 10_000, true, others));
    }

    @Test
    void aRelapseCountsEvenIfItIsLongerThanTheChangeOfMaster() {
        add(ok(0, 0, 5), "MASTER 300", ok(1, 100, 300), ok(2, 400, 2_900), ok(3, 2_900, 2_910));

        assertEquals(2, tracker.disruption(50, 3_000, true, List.of()).silentSeconds());
        assertEquals(2_850, tracker.disruption(50, 3_000, true, List.of()).recoveryMs());
    }

    @Test
    void aPauseThatHasNotEndedCounts() {
        add(ok(0, 0, 5));

        assertEquals(8_995, tracker.disruption(50, 9_000, false, List.of()).pauseMs());
    }

    @Test
    void isNotSteadyWhileAnOlderSendIsInFlight() {
        add(ok(0, 0, 5), ok(2, 4_000, 4_005));
        assertEquals(0, tracker.steadyMs(0));

        add(ok(1, 10, 5_000), ok(3, 6_000, 6_005));
        assertEquals(1_000, tracker.steadyMs(0));
    }

    @Test
    void aDeliveryMayPrecedeItsAcknowledgement() {
        add(received(0, 4));
        add(ok(0, 0, 5), ok(1, 10, 15));

        assertTrue(tracker.isDelivered(0, 10));
        assertFalse(tracker.isDelivered(0, 20));
    }

    private void add(String... lines) {
        recorded.addLines(List.of(lines));
        tracker.update();
    }

    private static String received(int number, long atMs) {
        return "DELIVERY " + atMs + " " + atMs + " PUSH 1 m-" + number + " broker-a/0 0";
    }

    private static String ok(int number, long startMs, long endMs) {
        return "SEND " + startMs + " " + endMs + " ok m-" + number + " 0 0 SEND_OK broker-a";
    }

    @Test
    void theConsumersPauseIgnoresRedeliveriesAndCountsBeforeItEnds() {
        add(received(0, 100), received(1, 9100), received(1, 11000), received(2, 12100));

        assertEquals(3_000, tracker.deliveryPauseMs(9_000, 12_200));
        assertEquals(5_000, tracker.deliveryPauseMs(9_000, 17_100));
    }
}
