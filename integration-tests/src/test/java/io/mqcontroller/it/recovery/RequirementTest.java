package io.mqcontroller.it.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequirementTest {
    @ParameterizedTest
    @CsvSource({
        "SWITCHOVER,    100, true,     0, 1, 0, 0, true",
        "SWITCHOVER,    100, true,   900, 1, 0, 0, false",
        "SWITCHOVER,    300, true,   900, 1, 0, 0, true",
        "SWITCHOVER,    300, true,     0, 2, 1, 0, false",
        "SWITCHOVER,    300, true,     0, 1, 0, 1, false",
        "GRACEFUL_STOP, 100, true,   900, 2, 1, 0, false",
        "GRACEFUL_STOP, 300, true,   900, 2, 1, 0, true",
        "GRACEFUL_STOP, 300, true,     0, 9, 1, 0, false",
        "KILL_OR_HANG,  100, true,  5000, 9, 1, 0, true",
        "KILL_OR_HANG,  100, true,  5001, 9, 1, 0, false",
        "KILL_OR_HANG,  300, true,  9000, 9, 1, 3, true",
        "KILL_OR_HANG,  300, false, 9000, 9, 1, 3, false"
    })
    void judgesARun(
            Requirement requirement,
            int rate,
            boolean recovered,
            long lastFailureMs,
            long opened,
            long closed,
            long silentSeconds,
            boolean holds) {
        Map<String, Long> failures = lastFailureMs == 0 ? Map.of() : Map.of("timeout", 1L);
        Disruption seen = new Disruption(recovered, 0, 0, lastFailureMs, failures, 0, opened, closed, silentSeconds, 0);

        assertEquals(holds, requirement.holds(seen, rate));
    }
}
