package io.mqcontroller.agent.replication;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.ReplicaViews;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.authentication.BrokerCredentials;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion.Answer;
import io.mqcontroller.agent.peers.authentication.KnownReplicas;
import io.mqcontroller.agent.peers.authentication.ReplicaAuthenticator;
import io.mqcontroller.agent.peers.authentication.ReplicaQuestions;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs admission with RocketMQ's replication. A replica without credentials speaks as an unmodified broker does. */
@Tag("stores")
class ReplicationPortTest extends StoreScenario {
    private static final String SECRET = "{\"accessKey\":\"inner\",\"secretKey\":\"right\"}";

    private volatile List<ReplicaView> known = List.of(view(1, true), view(2, true), view(3, false));
    private volatile Optional<String> namedByMaster = Optional.empty();

    private static ReplicaView view(long id, boolean agent) {
        return ReplicaViews.of(id, "127.0.0.1:1", "", true, agent);
    }

    private StoreReplica replica(long id, String credentials) throws Exception {
        StoreReplica replica = new StoreReplica(folder.resolve(Long.toString(id)), id, replicas).open();
        configure(replica, credentials);
        return replica;
    }

    private void configure(StoreReplica replica, String credentials) {
        replica.replication()
                .authenticateBy(new ReplicaAuthenticator(
                        BrokerCredentials.parse(credentials),
                        new GroupIdentity("c", "a"),
                        ReplicationTls.off(),
                        new KnownReplicas(() -> known),
                        new ReplicaQuestions() {
                            @Override
                            public Answer authenticates(String address) {
                                return Answer.AUTHENTICATES;
                            }

                            @Override
                            public Optional<String> replicationAddress(String address) {
                                return namedByMaster;
                            }
                        }));
    }

    private static List<Long> connectedTo(StoreReplica master) {
        return master.replication().slaves().stream()
                .map(SlaveConnection::slaveId)
                .sorted()
                .toList();
    }

    @Test
    void replicasWithAndWithoutCredentialsFollowEachOtherUntilTheyAreRemoved() throws Exception {
        StoreReplica first = replica(1, SECRET);
        StoreReplica second = replica(2, SECRET);
        StoreReplica older = replica(3, "");
        first.lead(1, Set.of(1L));
        first.write("first", 10);
        for (StoreReplica slave : List.of(second, older)) {
            slave.follow(first, 1);
            slave.awaitAllOf(first);
            slave.assertSameAs(first);
        }
        assertEquals(List.of(2L, 3L), connectedTo(first));

        known = List.of(view(1, true), view(3, false));
        first.replication().disconnectRemovedSlaves();
        within("the removed replica is gone").until(() -> connectedTo(first).equals(List.of(3L)));

        known = List.of(view(1, true), view(2, true), view(3, false));
        older.lead(2, Set.of(3L));
        older.write("older", 10);
        second.follow(older, 2);
        second.awaitAllOf(older);
        second.assertSameAs(older);
    }

    /** Each role switch ends all connections, and slaves connect at any time. */
    @Test
    void endsConnectionsThatAreJustStarting() throws Exception {
        StoreReplica master = replica(1, "");
        master.lead(1, Set.of(1L));
        FutureTask<Void> slaves = new FutureTask<>(() -> {
            for (int i = 0; i < 200; i++) {
                try (Socket slave = connect(master)) {
                    slave.setSoTimeout(60_000);
                    handshake(slave, 2);
                    // Returns when the master has ended the connection.
                    slave.getInputStream().readAllBytes();
                }
            }
            return null;
        });

        new Thread(slaves).start();
        while (!slaves.isDone()) {
            master.replication().destroyConnections();
        }

        slaves.get();
        assertEquals(List.of(), connectedTo(master));
    }

    @Test
    void aRejectedSlaveGetsNothingAndShowsTheCauseUntilItIsAdmitted() throws Exception {
        StoreReplica master = replica(1, SECRET);
        StoreReplica slave = replica(2, SECRET.replace("right", "wrong"));
        master.lead(1, Set.of(1L));
        master.write("message", 10);
        slave.follow(master, 1);

        within("the slave has a problem").until(() -> {
            slave.roles().connectNow();
            return slave.replication().logProblem().isPresent();
        });
        assertTrue(
                slave.replication().logProblem().orElseThrow().text().contains("innerClientAuthenticationCredentials"));
        assertEquals(0, slave.ranges().end());
        assertEquals(List.of(), connectedTo(master));

        configure(master, SECRET.replace("}", ",\"alternateAccessKey\":\"inner\",\"alternateSecretKey\":\"wrong\"}"));
        slave.awaitAllOf(master);
        assertEquals(Optional.empty(), slave.replication().logProblem());
    }

    @Test
    void onlyAnAuthenticatedConnectionAcknowledgesAndOnlyForItsOwnReplica() throws Exception {
        StoreReplica master = replica(1, SECRET);
        master.lead(1, Set.of(1L));
        master.write("message", 10);
        long end = master.ranges().end();
        try (Socket impostor = connect(master);
                Socket admitted = connect(master)) {
            handshake(impostor, 2);
            acknowledge(impostor, end);
            assertEquals(
                    HAConnectionState.READY.ordinal(),
                    ByteBuffer.wrap(impostor.getInputStream().readNBytes(20)).getInt());
            assertEquals(List.of(), connectedTo(master));
            assertEquals(0, master.replication().getPush2SlaveMaxOffset().get());

            handshake(admitted, 3);
            handshake(admitted, 2);
            acknowledge(admitted, end);
            within("the acknowledgement arrives")
                    .until(() -> master.replication().getPush2SlaveMaxOffset().get() == end);
            assertEquals(List.of(3L), connectedTo(master));
        }
    }

    @Test
    void withoutCredentialsAStrangerNeitherReadsNorAcknowledges() throws Exception {
        known = List.of(view(1, true), ReplicaViews.of(2, "203.0.113.2:10911", "", true, true));
        StoreReplica master = replica(1, "");
        master.lead(1, Set.of(1L));
        master.write("message", 10);
        try (Socket asAnother = connect(master);
                Socket unknown = connect(master)) {
            handshake(asAnother, 2);
            handshake(unknown, 9);
            for (Socket stranger : List.of(asAnother, unknown)) {
                acknowledge(stranger, master.ranges().end());
                assertEquals(
                        HAConnectionState.SHUTDOWN.ordinal(),
                        ByteBuffer.wrap(stranger.getInputStream().readNBytes(20))
                                .getInt());
            }
        }
        assertEquals(List.of(), connectedTo(master));
        assertEquals(0, master.replication().getPush2SlaveMaxOffset().get());
    }

    /** A client or a name server can make RocketMQ replace the addresses of its master. */
    @Test
    void aSlaveReplicatesOnlyFromTheAddressThatTheControllersHaveNamed() throws Exception {
        StoreReplica master = replica(1, "");
        StoreReplica slave = replica(2, "");
        master.lead(1, Set.of(1L));
        slave.follow(master, 1);
        master.write("message", 10);
        slave.awaitAllOf(master);
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            slave.replication().updateHaMasterAddress("127.0.0.1:" + other.getLocalPort());
            master.replication().destroyConnections();
            master.write("later", 10);
            slave.awaitAllOf(master);

            other.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, other::accept);
        }
    }

    @Test
    void anUnmodifiedMastersOwnWordOverrulesItsRoute() throws Exception {
        StoreReplica master = replica(1, "");
        StoreReplica slave = replica(2, "");
        master.lead(1, Set.of(1L));
        master.write("message", 10);
        namedByMaster = Optional.of(haAddressOf(master));
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            slave.followByRoute(master, 1, "127.0.0.1:" + other.getLocalPort());

            slave.awaitAllOf(master);
        }
    }

    @Test
    void theRouteServesIfAnUnmodifiedMasterRejectsTheQuestion() throws Exception {
        StoreReplica master = replica(1, "");
        StoreReplica slave = replica(2, "");
        master.lead(1, Set.of(1L));
        master.write("message", 10);

        slave.followByRoute(master, 1, haAddressOf(master));

        slave.awaitAllOf(master);
    }

    private static String haAddressOf(StoreReplica master) {
        return "127.0.0.1:" + master.store().getMessageStoreConfig().getHaListenPort();
    }

    private static Socket connect(StoreReplica master) throws IOException {
        return new Socket(
                InetAddress.getLoopbackAddress(),
                master.store().getMessageStoreConfig().getHaListenPort());
    }

    private static void handshake(Socket socket, long id) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(16)
                        .putInt(HAConnectionState.HANDSHAKE.ordinal())
                        .putInt(0)
                        .putLong(id)
                        .array());
    }

    private static void acknowledge(Socket socket, long offset) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(12)
                        .putInt(HAConnectionState.TRANSFER.ordinal())
                        .putLong(offset)
                        .array());
    }
}
