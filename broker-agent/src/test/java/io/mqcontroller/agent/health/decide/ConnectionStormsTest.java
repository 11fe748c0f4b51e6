package io.mqcontroller.agent.health.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ReplicaHealth;
import java.util.Collections;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ConnectionStormsTest {
    private static final ReplicaHealth SILENT = ReplicaHealth.getDefaultInstance();

    private final ConnectionStorms storms = new ConnectionStorms(0);
    private long nowMs;
    private long acknowledged;

    private ReplicaHealth run(int seconds, String host, int connectionsPerSecond, int sendsPerSecond) {
        for (int second = 0; second < seconds; second++) {
            nowMs += 1_000;
            acknowledged += sendsPerSecond;
            storms.observe(Collections.nCopies(connectionsPerSecond, host), acknowledged, nowMs);
        }
        ReplicaHealth.Builder health = SILENT.toBuilder();
        storms.applyTo(health);
        return health.build();
    }

    @Test
    void aStormFailsTheSendsAndNamesItsClientAlthoughNoSendArrives() {
        ReplicaHealth sends = run(15, "10.0.0.9", 20, 0);

        assertTrue(sends.getSendsFail());
        assertTrue(sends.getSendFailure()
                .startsWith("the client at 10.0.0.9 keeps reconnecting: 100 new connections in 5 s"));
        assertEquals(100, sends.getRecentSends().getAbandoned());
        assertTrue(run(5, "10.0.0.9", 0, 0).getSendsFail(), "between two waves");
        assertTrue(run(5, "10.0.0.9", 20, 0).getSendsFail());
        assertEquals(SILENT, run(10, "10.0.0.9", 0, 100));
    }

    @Test
    void theBurstAfterAFailoverIsNoStorm() {
        run(4, "10.0.0.9", 0, 100);

        assertFalse(run(2, "10.0.0.9", 300, 0).getSendsFail());
        for (int second = 0; second < 20; second++) {
            assertFalse(run(1, "10.0.0.9", 0, 100).getSendsFail());
        }
    }

    @Test
    void theBurstsOfDifferentHostsDoNotAddUp() {
        for (int host = 1; host < 6; host++) {
            assertFalse(run(5, "10.0.0." + host, 50, 0).getSendsFail());
        }
    }

    @Test
    void aBrokerThatServesItsClientsReportsNoStorm() {
        assertFalse(run(60, "10.0.0.9", 20, 1_000).getSendsFail());
    }
}
