package io.mqcontroller.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class DescriptorGuardTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private long limit = 1_024;
    private long files = 300;
    private int connections;
    private final DescriptorGuard guard = new DescriptorGuard(() -> limit, this::open, () -> connections);

    @Test
    void clientsLeaveAReserveOfWhichReplicasGetHalf() {
        assertEquals(1_024 - 128, fill());
        assertTrue(guard.problem().orElseThrow().contains("596 connections and 300 other files"));
        guard.onAgentRequest(HOST);
        assertEquals(1_024 - 64, fill());
        connections = 10;
        assertEquals(Optional.empty(), guard.problem());
    }

    @Test
    void aStoreWithVeryManyFilesStillServesClients() {
        files = 1_000;
        fill();
        assertEquals(12, connections);
    }

    @Test
    void aChangedLimitAppliesImmediately() {
        fill();
        assertTrue(guard.lowLimit().isPresent());
        limit = 1_000_000;
        assertTrue(guard.admits(HOST));
        assertEquals(Optional.empty(), guard.lowLimit());
    }

    @Test
    void filesThatTookTheLastDescriptorAreReportedToo() {
        files = limit;
        guard.count();
        assertFalse(guard.admits(HOST));
        assertTrue(guard.problem().isPresent());
    }

    private long open() {
        if (files + connections >= limit) {
            throw new InternalError("errno: 24");
        }
        return files + connections;
    }

    /** Returns the descriptors in use when the first connection is rejected. */
    private long fill() {
        guard.count();
        while (connections < limit && guard.admits(HOST)) {
            connections++;
        }
        return files + connections;
    }
}
