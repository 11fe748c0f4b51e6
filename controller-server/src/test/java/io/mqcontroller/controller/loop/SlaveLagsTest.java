package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.raft.core.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the lag of slaves whose brokers have no agent. */
class SlaveLagsTest {
    private final CoreHarness h = CoreHarness.leading();

    @BeforeEach
    void startAGroup() {
        h.group("g", 2);
        write(1_000);
        copy();
        h.pass(2_000);
    }

    private void write(long bytes) {
        h.broker("g", 1).maxOffset += bytes;
    }

    private void copy() {
        h.broker("g", 2).maxOffset = h.broker("g", 1).maxOffset;
    }

    private SlaveLag lag() {
        return h.details("g").getReplicas(1).getLag();
    }

    private static SlaveLag.Builder byHeartbeats() {
        return SlaveLag.newBuilder().setSource(LagSource.HEARTBEATS);
    }

    @Test
    void oneThatHasEverythingIsNotBehind() {
        assertEquals(byHeartbeats().setBytes(0).setMs(0).build(), lag());
    }

    @Test
    void oneThatStandsStillIsBehindSinceItsMasterWentOn() {
        write(500);
        h.pass(10_000);

        assertEquals(500, lag().getBytes());
        assertTrue(lag().getMs() >= 8_000 && lag().getMs() <= 10_000, lag().toString());

        copy();
        h.pass(2_000);
        assertEquals(byHeartbeats().setBytes(0).setMs(0).build(), lag());
    }

    @Test
    void oneThatFollowsAtADistanceIsBehindByThatDistance() {
        for (int second = 0; second < 20; second++) {
            write(100);
            h.broker("g", 2).maxOffset = h.broker("g", 1).maxOffset - Math.min(second, 6) * 100L;
            h.pass(1_000);
        }

        assertTrue(lag().getMs() >= 4_000 && lag().getMs() <= 7_000, lag().toString());
    }

    @Test
    void oneThatKeepsUpIsNeverSeenBehindForLongerThanAHeartbeat() {
        for (int step = 0; step < 100; step++) {
            write(100);
            copy();
            h.pass(100);
            assertTrue(lag().getMs() <= 1_000, lag().toString());
            assertEquals(0, lag().getAheadBytes());
        }
    }

    @Test
    void aLongerLogThanTheMastersIsOtherDataAndNoLagOfZero() {
        h.broker("g", 2).maxOffset += 700;
        h.pass(3_000);

        assertEquals(byHeartbeats().setAheadBytes(700).build(), lag());
    }

    @Test
    void whatIsNotKnownIsNotZero() {
        h.follow(new NodeId("n2"));
        h.lead(9);

        assertEquals(byHeartbeats().build(), lag());
    }
}
