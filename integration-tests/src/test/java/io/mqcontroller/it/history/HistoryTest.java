package io.mqcontroller.it.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static long stepBackMs(String... lines) {
        return History.of(List.of(lines)).longestStepBackMs(Set.of("broker-a"));
    }

    @Test
    void aStepBackCountsFromTheLastMessageBeforeTheOutageAndNotTheOutage() {
        assertEquals(
                3_000,
                stepBackMs(
                        "READY",
                        "DELIVERY 1000 1000 PUSH 1 k-0 broker-a/0 0",
                        "DELIVERY 2000 2000 PUSH 1 k-1 broker-a/0 1",
                        "DELIVERY 5000 5000 PUSH 1 k-2 broker-a/0 2",
                        "DELIVERY 65001 65001 PUSH 1 k-3 broker-a/0 3",
                        "DELIVERY 65002 65002 PUSH 1 k-1 broker-a/0 1",
                        "DELIVERY 65003 65003 PUSH 1 k-2 broker-a/0 2"));
    }

    @Test
    void aStepBackLooksAtEachQueueAndOnlyAtTheseGroups() {
        assertEquals(
                0,
                stepBackMs(
                        "DELIVERY 1000 1000 PUSH 1 k-0 broker-a/0 0",
                        "DELIVERY 9000 9000 PUSH 1 k-1 broker-a/1 0",
                        "DELIVERY 9500 9500 PUSH 1 k-0 broker-a/0 0",
                        "DELIVERY 1000 1000 PUSH 1 k-2 broker-b/0 0",
                        "DELIVERY 9000 9000 PUSH 1 k-3 broker-b/0 1",
                        "DELIVERY 19000 19000 PUSH 1 k-2 broker-b/0 0"));
    }
}
