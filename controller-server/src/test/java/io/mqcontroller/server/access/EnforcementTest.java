package io.mqcontroller.server.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.AccessSettings.Demand;
import org.junit.jupiter.api.Test;

/** Tests when the grace period ends, and that it never begins again. */
class EnforcementTest {
    private static final long QUIET = Enforcement.QUIET_MS;

    private final Enforcement enforcement = new Enforcement(Demand.TRUE, false, 0);

    @Test
    void theGraceEndsWhenTheLeaderHasServedNoUnauthenticatedReplicaForAWhile() {
        enforcement.tick(true, 0);
        enforcement.heardUnproven(10_000);
        enforcement.tick(true, QUIET);
        assertTrue(enforcement.isEnabled() && enforcement.isWaiting() && !enforcement.isInForce());
        enforcement.tick(true, 10_000 + QUIET);
        assertTrue(enforcement.isInForce() && !enforcement.isWaiting());
    }

    /** Agents speak to the leader only. */
    @Test
    void quietAtAFollowerProvesNothing() {
        enforcement.tick(false, 10 * QUIET);
        enforcement.tick(true, 10 * QUIET + 1);
        assertTrue(enforcement.isWaiting());
    }

    @Test
    void noClientKeepsTheGraceBeyondItsDeadline() {
        for (long nowMs = 0; nowMs <= Enforcement.MAX_GRACE_MS; nowMs += 1_000) {
            assertTrue(enforcement.isWaiting());
            enforcement.heardUnproven(nowMs);
            enforcement.tick(nowMs % 60_000 < 30_000, nowMs);
        }
        assertTrue(enforcement.isInForce());
    }

    @Test
    void enforcementSurvivesLeaderChangesAndRestarts() {
        enforcement.endGrace();
        enforcement.tick(false, 1);
        enforcement.tick(true, 2);
        enforcement.heardUnproven(3);
        enforcement.tick(true, 4);
        assertTrue(enforcement.isInForce());
        assertTrue(new Enforcement(Demand.TRUE, true, 0).isInForce(), "after a restart");
    }

    @Test
    void itIsNeverInForceUnaskedAndAtOnceWhenForced() {
        Enforcement off = new Enforcement(Demand.FALSE, true, 0);
        off.tick(true, Enforcement.MAX_GRACE_MS);
        off.endGrace();
        assertFalse(off.isEnabled() || off.isInForce() || off.isWaiting());
        assertTrue(new Enforcement(Demand.FORCE, false, 0).isInForce());
    }
}
