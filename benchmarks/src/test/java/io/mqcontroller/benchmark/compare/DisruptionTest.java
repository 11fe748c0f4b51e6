package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.history.Receptions;
import io.mqcontroller.it.history.Send;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DisruptionTest {
    @Test
    void countsSendsInFlightAndIgnoresEarlierEvents() {
        List<Send> sends = Send.parse(List.of(
                "SEND 0 5 ok m-0 0 0 SEND_OK broker-a",
                "SEND 50 55 refused m-1 -1 -1 code=14",
                "SEND 8950 8955 ok m-2 0 1 SEND_OK broker-a",
                "SEND 8990 9100 unknown m-3 0 2 FLUSH_SLAVE_TIMEOUT broker-a",
                "SEND 9050 9200 refused m-4 -1 -1 code=14",
                "SEND 9100 9555 ok m-5 0 3 SEND_OK broker-a"));

        assertEquals(
                new Disruption(600, 745, Map.of("FLUSH_SLAVE_TIMEOUT broker-a", 1L, "code=14", 2L)),
                Disruption.since(
                        9_000,
                        sends,
                        Receptions.parse(List.of("RECV 5000 m-0", "RECV 9700 m-2", "RECV 9900 m-2", "RECV 9990 m-3")),
                        Send.parse(List.of(
                                "SEND 9000 9001 ok c -1 -1 code=0", "SEND 9000 9300 unknown c -1 -1 code=14"))));
    }
}
