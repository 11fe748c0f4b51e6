package io.mqcontroller.agent.peers.tls;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static io.mqcontroller.shared.broker.ReplicationTlsMode.ENFORCING;
import static io.mqcontroller.shared.broker.ReplicationTlsMode.OFF;
import static io.mqcontroller.shared.broker.ReplicationTlsMode.PERMISSIVE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.authentication.BrokerCredentials;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion.Answer;
import io.mqcontroller.agent.peers.authentication.KnownReplicas;
import io.mqcontroller.agent.peers.authentication.ReplicaAuthenticator;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.shared.broker.PeerProfile;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.SelfSignedCertificate;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs RocketMQ's replication inside TLS. Replica 1 uses the JDK, and the others BoringSSL if the release has it. */
@NullMarked
@Tag("stores")
@SuppressWarnings("deprecation") // The Netty of RocketMQ 5.3.0 has no other way to make a certificate.
class EncryptedReplicationTest extends StoreScenario {
    private static final GroupIdentity GROUP = new GroupIdentity("c", "a");

    /** What each replica has reported to the controllers. */
    private final Map<Long, ReplicaView> known = new ConcurrentHashMap<>();

    private final List<SelfSignedCertificate> made = new ArrayList<>();
    private final List<ReplicaCertificates> loaded = new ArrayList<>();

    @AfterEach
    void deleteCertificates() {
        made.forEach(SelfSignedCertificate::delete);
    }

    @Test
    void theLogsAreEqualAfterABacklogAndAChangeOfMaster() throws Exception {
        SelfSignedCertificate shared = newCertificate();
        StoreReplica first = replica(1, ENFORCING, shared);
        StoreReplica second = replica(2, PERMISSIVE, shared);
        StoreReplica third = replica(3, ENFORCING, shared);
        first.lead(1, Set.of(1L));
        // More than the sockets' buffers hold, in frames of several records.
        first.write("x".repeat(20_000), 400);
        assertFollow(first, 1, "tls", second, third);

        second.lead(2, Set.of(2L));
        assertFollow(second, 2, "tls", first, third);
    }

    @Test
    void aClosedConnectionLeavesNoTlsEngineOnEitherSide() throws Exception {
        SelfSignedCertificate shared = newCertificate();
        StoreReplica master = replica(2, ENFORCING, shared);
        StoreReplica slave = replica(3, ENFORCING, shared);
        assumeTrue(openSslContexts().findAny().isPresent(), "the JDK's engines need no release");
        master.lead(1, Set.of(2L));
        assertFollow(master, 1, "tls", slave);
        assertEquals(2, engines());

        HAConnection first = master.replication().getConnectionList().getFirst();
        first.close();
        within("the slave reconnects")
                .until(() -> master.replication().getConnectionList().stream().anyMatch(next -> !next.equals(first)));
        within("only the new link has engines").until(() -> engines() == 2);

        slave.lead(2, Set.of(3L));
        within("no link has an engine").until(() -> engines() == 0);
    }

    @Test
    void aRejectedSlaveLeavesNoTlsEngine() throws Exception {
        StoreReplica master = replica(2, ENFORCING, newCertificate());
        master.lead(1, Set.of(2L));
        assertRejected(replica(3, ENFORCING, newCertificate()), master, "trusted CA");
        within("the failed handshakes have no engines").until(() -> engines() == 0);
    }

    private Stream<Object> openSslContexts() {
        return loaded.stream()
                .flatMap(certificates -> Stream.of("asServer", "asClient")
                        .map(side -> field(ReplicaCertificates.class, side, certificates)))
                .filter(ReferenceCountedOpenSslContext.class::isInstance);
    }

    /** Counts the engines that Netty's contexts keep. The map has moved between Netty's releases. */
    private int engines() {
        return openSslContexts()
                .map(context -> Stream.of(ReferenceCountedOpenSslContext.class.getDeclaredFields())
                        .filter(field -> field.getName().matches("engines|engineMap"))
                        .map(field -> field(field.getDeclaringClass(), field.getName(), context))
                        .findFirst()
                        .orElseThrow())
                .map(map -> map instanceof Map ? map : field(map.getClass(), "engines", map))
                .mapToInt(map -> ((Map<?, ?>) map).size())
                .sum();
    }

    private static Object field(Class<?> type, String name, Object owner) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    @Test
    void permissiveReplicasUsePlaintextOnlyWithOneThatIsOff() throws Exception {
        StoreReplica master = replica(1, PERMISSIVE, newCertificate());
        StoreReplica ofOtherCa = replica(2, PERMISSIVE, newCertificate());
        StoreReplica off = replica(3, OFF, newCertificate());
        master.lead(1, Set.of(1L));
        master.write("message", 10);

        assertRejected(ofOtherCa, master, "trusted CA");
        assertTrue(ofOtherCa.replication().encryption().getProblem().contains("trusted CA"));
        assertFollow(master, 1, "plaintext", off);
    }

    /** A slave that is off sends what an attacker on the path would send in the name of one that encrypts. */
    @Test
    void aMasterServesNoPlaintextToASlaveThatHasReportedCertificates() throws Exception {
        StoreReplica master = replica(1, PERMISSIVE, newCertificate());
        StoreReplica slave = replica(2, OFF, newCertificate());
        report(2, PERMISSIVE);
        master.lead(1, Set.of(1L));
        master.write("message", 10);
        assertRejected(slave, master, "both brokers have certificates");

        report(2, OFF);
        slave.awaitAllOf(master);
    }

    @Test
    void aSlaveBelievesTheControllersOverAMasterThatClaimsToBeOff() throws Exception {
        StoreReplica slave = replica(2, PERMISSIVE, newCertificate());
        StoreReplica master = replica(1, OFF, newCertificate());
        report(1, PERMISSIVE);
        master.lead(1, Set.of(1L));
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port.setSoTimeout(60_000);
            slave.follow(master, 1, port.getLocalPort());
            for (int attempt = 0; attempt < 2; attempt++) {
                try (Socket connection = port.accept()) {
                    assertEquals(0x16, connection.getInputStream().read(), "the first byte of a TLS handshake");
                    connection.getOutputStream().write("this is no TLS record".getBytes(US_ASCII));
                }
            }
        }
    }

    private void report(long id, ReplicationTlsMode mode) {
        known.put(
                id,
                new ReplicaView(
                        id, "127.0.0.1:1", "", true, true, "", List.of(), new PeerProfile(Optional.of(mode), "")));
    }

    @Test
    void anEnforcingMasterGivesNothingToAnotherCaOrInPlaintext() throws Exception {
        StoreReplica master = replica(1, ENFORCING, newCertificate());
        master.lead(1, Set.of(1L));
        master.write("message", 10);

        assertRejected(replica(2, PERMISSIVE, newCertificate()), master, "trusted CA");
        assertRejected(replica(3, OFF, newCertificate()), master, "it enforces");
        try (Socket older = new Socket(
                InetAddress.getLoopbackAddress(),
                master.store().getMessageStoreConfig().getHaListenPort())) {
            older.getOutputStream()
                    .write(ByteBuffer.allocate(16)
                            .putInt(HAConnectionState.HANDSHAKE.ordinal())
                            .putInt(0)
                            .putLong(2)
                            .array());
            ByteBuffer response = ByteBuffer.wrap(older.getInputStream().readAllBytes());
            assertEquals(HAConnectionState.SHUTDOWN.ordinal(), response.getInt());
            assertEquals(20, response.limit());
        }
    }

    @Test
    void anEnforcingSlaveTakesNothingInPlaintext() throws Exception {
        StoreReplica master = replica(1, OFF, newCertificate());
        master.lead(1, Set.of(1L));
        master.write("message", 10);

        assertRejected(replica(2, ENFORCING, newCertificate()), master, "does not encrypt");
    }

    private static void assertFollow(StoreReplica master, int epoch, String link, StoreReplica... slaves)
            throws Exception {
        for (StoreReplica slave : slaves) {
            slave.follow(master, epoch);
            master.write("live", 50);
            slave.awaitAllOf(master);
            slave.assertSameAs(master);
            assertEquals(link, slave.replication().encryption().getLink());
        }
    }

    private static void assertRejected(StoreReplica slave, StoreReplica master, String cause) throws Exception {
        slave.follow(master, 1);
        within("the slave names the cause")
                .until(() -> slave.replication()
                        .logProblem()
                        .filter(problem -> problem.text().contains(cause))
                        .isPresent());
        assertEquals(0, slave.ranges().end());
        assertEquals(List.of(), master.replication().getConnectionList());
    }

    private SelfSignedCertificate newCertificate() throws Exception {
        made.add(new SelfSignedCertificate("broker-" + made.size(), "EC", 256));
        return made.get(made.size() - 1);
    }

    private StoreReplica replica(long id, ReplicationTlsMode mode, SelfSignedCertificate own) throws Exception {
        Path certificate = own.certificate().toPath();
        ReplicaCertificates.Files files =
                new ReplicaCertificates.Files(certificate, own.privateKey().toPath(), null, certificate);
        ReplicaCertificates certificates = id == 1
                ? new ReplicaCertificates(files, GROUP, SslProvider.JDK)
                : ReplicaCertificates.load(files, GROUP);
        loaded.add(certificates);
        report(id, mode);
        StoreReplica replica = new StoreReplica(folder.resolve(Long.toString(id)), id, replicas).open();
        replica.replication()
                .authenticateBy(new ReplicaAuthenticator(
                        BrokerCredentials.parse("{\"accessKey\":\"inner\",\"secretKey\":\"right\"}"),
                        GROUP,
                        new ReplicationTls(mode, () -> certificates),
                        new KnownReplicas(() -> List.copyOf(known.values())),
                        address -> Answer.AUTHENTICATES));
        return replica;
    }
}
