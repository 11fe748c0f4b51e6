package io.mqcontroller.agent.peers.authentication;

import static io.mqcontroller.shared.broker.ReplicationTlsMode.ENFORCING;
import static io.mqcontroller.shared.broker.ReplicationTlsMode.OFF;
import static io.mqcontroller.shared.broker.ReplicationTlsMode.PERMISSIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.peers.tls.ReplicaCertificates;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.wire.tls.CertificateTemplate;
import io.mqcontroller.wire.tls.CertifiedKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Probes a replication port with various certificates and modes on both sides. A slave's link is set up in the same way. */
@NullMarked
@Tag("extended")
class EncryptedProbeTest {
    private static final GroupIdentity GROUP = new GroupIdentity("C", "a");
    private static final BrokerCredentials CREDENTIALS = new BrokerCredentials(List.of(new User("broker", "secret")));
    private static final String OWN = "mqcontroller://c/broker/x/C/a";
    private static final int TIMEOUT_MS = 60_000;

    private final Path folder;
    private final CertifiedKey ca = newCa();

    EncryptedProbeTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
    }

    private static CertifiedKey newCa() throws IOException {
        return new CertificateTemplate("ca", List.of(), 30, true).issue(Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        OWN + ", 30, true, TLS",
        "mqcontroller://c/broker/all, 30, true, TLS",
        "mqcontroller://c/broker/x/C/b, 30, true, is that of another group",
        "mqcontroller://c/operator/admin, 30, true, is not that of a broker",
        "mqcontroller://other/broker/x/C/a, 30, true, is not that of a broker",
        "shop.example, 30, true, is not that of a broker",
        OWN + ", 30, false, of a trusted CA",
        OWN + ", 0, true, has expired"
    })
    void bothSidesVerifyTheCertificate(String name, int days, boolean sameCa, String outcome) throws Exception {
        ReplicationTls own = tls(ENFORCING, OWN, 30, ca);
        ReplicationTls other = tls(ENFORCING, name, days, sameCa ? ca : newCa());

        assertContains(outcome, probe(own, other, ENFORCING));
        // One that names another cluster rejects this broker first, with the same words.
        assertContains(outcome, probe(other, own, ENFORCING));
    }

    @Test
    void certificatesWithoutRolesNeedOnlyTheCa() throws Exception {
        assertEquals("TLS", probe(tls(ENFORCING, "a.example", 30, ca), tls(ENFORCING, "b.example", 30, ca), ENFORCING));
    }

    @Test
    void aDowngradeIsRejectedInBothRoles() throws Exception {
        ReplicationTls enforcing = tls(ENFORCING, OWN, 30, ca);
        ReplicationTls permissive = tls(PERMISSIVE, OWN, 30, ca);

        assertContains("rejects plaintext", probe(permissive, enforcing, OFF));
        assertContains("does not encrypt", probe(enforcing, permissive, OFF));
        assertContains("is off in this broker", probe(ReplicationTls.off(), enforcing, ENFORCING));
    }

    @Test
    void permissiveReplicasUsePlaintextOnlyWithOneThatIsOff() throws Exception {
        ReplicationTls own = tls(PERMISSIVE, OWN, 30, ca);
        assertEquals("TLS", probe(own, tls(PERMISSIVE, OWN, 30, ca), PERMISSIVE));
        assertEquals("plaintext", probe(own, ReplicationTls.off(), OFF));
        assertEquals("", own.problem());

        assertContains("has expired", probe(own, tls(PERMISSIVE, OWN, 0, ca), PERMISSIVE));
        assertContains("has expired", own.problem());
    }

    @ParameterizedTest
    @CsvSource({"false, false, 1", "true, false, 2", "false, true, 2"})
    void aReadyConnectionServesOnlyUntilEitherSideRenewsItsFiles(
            boolean slaveRenews, boolean masterRenews, int connections) throws Exception {
        AtomicReference<ReplicaCertificates> ofSlave = new AtomicReference<>(certificates(OWN, 30, ca));
        AtomicReference<ReplicaCertificates> ofMaster = new AtomicReference<>(certificates(OWN, 30, ca));
        try (ProbedPort port = new ProbedPort(CREDENTIALS, new ReplicationTls(ENFORCING, ofMaster::get))) {
            ReplicaAuthenticator slave = port.replica(CREDENTIALS, new ReplicationTls(ENFORCING, ofSlave::get));
            port.probeBy(slave);
            if (slaveRenews || masterRenews) {
                (slaveRenews ? ofSlave : ofMaster).set(certificates(OWN, 30, ca));
            }

            port.replicateBy(slave);

            port.assertConnections(connections);
        }
    }

    private static void assertContains(String expected, String text) {
        assertTrue(expected.equals("TLS") ? text.equals(expected) : text.contains(expected), text);
    }

    private ReplicationTls tls(ReplicationTlsMode mode, String name, int days, CertifiedKey issuer) throws Exception {
        ReplicaCertificates certificates = certificates(name, days, issuer);
        return new ReplicationTls(mode, () -> certificates);
    }

    private ReplicaCertificates certificates(String name, int days, CertifiedKey issuer) throws Exception {
        CertifiedKey own = new CertificateTemplate("x", List.of(name), days, false).issue(Optional.of(issuer));
        return ReplicaCertificates.load(
                new ReplicaCertificates.Files(write(pem(own)), write(own.writtenKey()), null, write(pem(ca))), GROUP);
    }

    private static String pem(CertifiedKey key) throws GeneralSecurityException {
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(key.chain().get(0).getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }

    private Path write(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "tls", ".pem"), text);
    }

    /** Returns the error, or else how the last connection was protected. */
    private static String probe(ReplicationTls from, ReplicationTls to, ReplicationTlsMode announced) throws Exception {
        ReplicaAuthenticator authenticator = new ReplicaAuthenticator(
                CREDENTIALS, GROUP, to, new KnownReplicas(List::of), any -> CredentialsQuestion.Answer.NONE);
        List<Link> links = new CopyOnWriteArrayList<>();
        try (ServerSocketChannel port = ServerSocketChannel.open()) {
            port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            new Thread(() -> serve(port, authenticator, links)).start();
            new ReplicationProbe(CREDENTIALS, GROUP, from)
                    .send("127.0.0.1:" + port.socket().getLocalPort(), ReplicationProbe.PROCESS, announced, TIMEOUT_MS);
            return links.get(links.size() - 1).isEncrypted() ? "TLS" : "plaintext";
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static void serve(ServerSocketChannel port, ReplicaAuthenticator authenticator, List<Link> links) {
        while (port.isOpen()) {
            try (Link link = new Link(port.accept(), TIMEOUT_MS)) {
                links.add(link);
                authenticator.accept(link);
            } catch (IOException | InterruptedException e) {
                // The probe reports what matters, and the port is closed after it.
            }
        }
    }
}
