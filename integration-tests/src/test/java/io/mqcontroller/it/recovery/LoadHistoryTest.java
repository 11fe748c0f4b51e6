package io.mqcontroller.it.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.history.Send;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadHistoryTest {
    private final LoadHistory history = new LoadHistory();

    @Test
    void countsSendsInFlightAndIgnoresEarlierEvents() {
        add("OPENED 0 a", ok(0, 0, 5), "SEND 50 55 refused m-1 -1 -1 code=14", "BUSY 60", ok(2, 8_950, 8_955));
        add("SEND 8990 9100 unknown m-3 0 2 FLUSH_SLAVE_TIMEOUT", "SEND 9050 9200 refused m-4 -1 -1 code=14");
        add("CLOSED 9060 a", "OPENED 9070 a", "BUSY 9080", ok(5, 9_100, 9_555));
        add("RECV 5000 m-0", "RECV 9700 m-2", "RECV 9900 m-2", "RECV 9990 m-3");
        List<Send> others = Send.parse(List.of(ok(0, 9_000, 9_001), "SEND 9000 9300 unknown c -1 -1 code=14"));

        assertEquals(
                new Disruption(true, 600, 200, 300, Map.of("FLUSH_SLAVE_TIMEOUT", 1L, "code=14", 2L), 1, 1, 1, 0, 745),
                history.disruption(9_000, 10_000, true, others));
    }

    @Test
    void aRelapseCountsEvenIfItIsLongerThanTheChangeOfMaster() {
        add(ok(0, 0, 5), "MASTER 300", ok(1, 100, 300), ok(2, 400, 2_900), ok(3, 2_900, 2_910));

        assertEquals(2, history.disruption(50, 3_000, true, List.of()).silentSeconds());
        assertEquals(2_850, history.disruption(50, 3_000, true, List.of()).recoveryMs());
    }

    @Test
    void aPauseThatHasNotEndedCounts() {
        add(ok(0, 0, 5));

        assertEquals(8_995, history.disruption(50, 9_000, false, List.of()).pauseMs());
    }

    @Test
    void isNotSteadyWhileAnOlderSendIsInFlight() {
        add(ok(0, 0, 5), ok(2, 4_000, 4_005));
        assertEquals(0, history.steadyMs(0));

        add(ok(1, 10, 5_000), ok(3, 6_000, 6_005));
        assertEquals(1_000, history.steadyMs(0));
    }

    @Test
    void aDeliveryMayPrecedeItsAcknowledgement() {
        add("RECV 4 m-0");
        add(ok(0, 0, 5), ok(1, 10, 15));

        assertTrue(history.isDelivered(0, 10));
        assertFalse(history.isDelivered(0, 20));
    }

    private void add(String... lines) {
        history.add(List.of(lines));
    }

    private static String ok(int number, long startMs, long endMs) {
        return "SEND " + startMs + " " + endMs + " ok m-" + number + " 0 0 SEND_OK broker-a";
    }

    @Test
    void theConsumersPauseIgnoresRedeliveriesAndCountsBeforeItEnds() {
        LoadHistory consumer = new LoadHistory();
        consumer.add(List.of("RECV 100 m-0 0", "RECV 9100 m-1 0", "RECV 11000 m-1 0", "RECV 12100 m-2 0"));

        assertEquals(3_000, consumer.deliveryPauseMs(9_000, 12_200));
        assertEquals(5_000, consumer.deliveryPauseMs(9_000, 17_100));
    }
}
