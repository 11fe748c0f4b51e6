package io.mqcontroller.agent.replication;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Disturbs a slave's replication. Heartbeats and timeouts take an hour here, so neither ends a wait that has missed a stop. */
@NullMarked
@Tag("stores")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AgentHaClientTest extends StoreScenario {
    private static final int HOUR_MS = 3_600_000;

    private StoreReplica master;
    private StoreReplica slave;

    @BeforeEach
    void open() throws Exception {
        master = replica(1);
        slave = replica(2);
        master.lead(1, Set.of(1L));
    }

    private StoreReplica replica(long id) throws Exception {
        return new StoreReplica(folder.resolve(Long.toString(id)), id, replicas)
                .with(config -> {
                    config.setHaSendHeartbeatInterval(HOUR_MS);
                    config.setHaHousekeepingInterval(HOUR_MS);
                })
                .open();
    }

    /** The JVM throws this error at some point after the access, so any step of a read can stand for it. */
    @Test
    void replicationResumesAfterThereWasNoDiskSpaceForAPage() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        slave.replication().learnMasterEndFrom(() -> {
            if (reads.incrementAndGet() <= 3) {
                throw new InternalError("a fault occurred in an unsafe memory access operation");
            }
            return 0;
        });
        // Several files, so that each connection needs several reads.
        master.write("x".repeat(20_000), 10);
        slave.follow(master, 1);

        within("three connections have failed").until(() -> {
            slave.roles().connectNow();
            master.write("more", 1);
            return reads.get() > 3;
        });

        slave.awaitAllOf(master);
        slave.assertSameAs(master);
    }

    @Test
    void aMasterThatStillSendsDoesNotDelayAPromotion() throws Exception {
        master.write("first", 3);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        long whole = slave.ranges().end();
        MessageStoreConfig config = master.store().getMessageStoreConfig();
        config.setMaxHaTransferByteInSecond(1);
        config.setHaFlowControlEnable(true);
        master.write("x".repeat(20_000), 1);
        within("the long copy has begun").until(() -> slave.ranges().end() > whole);

        slave.lead(2, Set.of(2L));

        assertEquals(whole, slave.ranges().end());
        assertTrue(((AgentHaClient) slave.replication().getHAClient()).isStopped());
        slave.awaitAllReadable();
    }

    @Test
    void aMasterThatHangsInTheHandshakeDoesNotDelayAPromotion() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port.setSoTimeout(60_000);
            slave.follow(master, 1, port.getLocalPort());
            try (Socket connection = port.accept()) {
                connection.setSoTimeout(60_000);
                assertTrue(connection.getInputStream().read() >= 0, "the slave has sent its handshake");

                slave.lead(2, Set.of(2L));

                // Returns only when the slave has closed the connection.
                connection.getInputStream().readAllBytes();
            }
        }
        slave.write("accepted", 1);
    }

    @Test
    void aStopIsNotLostWhereverItFindsANewConnection() throws Exception {
        master.write("message", 10);
        for (int i = 0; i < 20; i++) {
            slave.follow(master, 1);
            slave.disconnect();
        }
        slave.follow(master, 1);
        slave.awaitAllOf(master);

        slave.disconnect();

        within("no connection is left")
                .until(() -> master.replication().slaves().isEmpty());
        slave.assertSameAs(master);
    }
}
