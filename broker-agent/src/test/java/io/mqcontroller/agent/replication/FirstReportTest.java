package io.mqcontroller.agent.replication;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class FirstReportTest extends StoreScenario {
    private static final int HOUR_MS = 3_600_000;

    /** The master sends nothing before it has heard that; heartbeats, which would tell it too, come once an hour here. */
    @Test
    void aSlaveTellsWhereItsLogEndsAsSoonAsItIsConnected() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        for (StoreReplica replica : List.of(master, slave)) {
            replica.store().getMessageStoreConfig().setHaSendHeartbeatInterval(HOUR_MS);
        }
        master.lead(1, Set.of(1L));
        master.write("message", 10);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        slave.assertSameAs(master);
    }

    /** As of a master whose thread for this connection has died. RocketMQ's slave repeats its greeting for ever. */
    @Test
    void aSlaveGivesUpAConnectionOnWhichItsMasterNeverAnswers() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("message", 10);
        slave.store().getMessageStoreConfig().setHaHousekeepingInterval(3_000);

        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            slave.follow(master, 1, deaf.getLocalPort());
            StoreReplica.within("the slave greets")
                    .until(() -> slave.replication().getHAClient().getCurrentState() == HAConnectionState.HANDSHAKE);
            slave.copyFrom(master.store().getMessageStoreConfig().getHaListenPort());

            slave.awaitAllOf(master);
        }
    }
}
