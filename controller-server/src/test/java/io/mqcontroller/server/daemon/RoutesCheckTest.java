package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.server.http.HealthCheck;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoutesCheckTest {
    private Optional<Set<String>> withMaster = Optional.of(Set.of("a", "b"));
    private Set<String> routed = Set.of();
    private long nowMs;
    private final HealthCheck check = new RoutesCheck(() -> withMaster, () -> routed, () -> nowMs).check();

    @Test
    void failsUntilEveryMasterHasARouteAndThenStaysPassed() {
        assertTrue(check.run().orElseThrow().contains("the master of a and 1 more;"));
        routed = Set.of("a", "another");
        assertTrue(check.run().orElseThrow().contains("the master of b;"));
        routed = Set.of("a", "b");
        assertEquals(Optional.empty(), check.run());
        routed = Set.of();
        assertEquals(Optional.empty(), check.run());
    }

    @Test
    void failsUntilTheGroupsAreKnownAndPassesWithoutAny() {
        withMaster = Optional.empty();
        assertTrue(check.run().isPresent());
        withMaster = Optional.of(Set.of());
        assertEquals(Optional.empty(), check.run());
    }

    @Test
    void stopsWaitingForAMasterThatNeverRegisters() {
        nowMs = RoutesCheck.MAX_WAIT_MS - 1;
        assertTrue(check.run().isPresent());
        nowMs++;
        assertEquals(Optional.empty(), check.run());
    }
}
