package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.GroupOperator;
import io.mqcontroller.it.fixtures.ReplicationCapture;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches the replication ports of a new secured cluster. {@code SecuredUpgradeIT} shows that the same capture finds plaintext. */
@NullMarked
@Tag("exclusive")
class EncryptedReplicationIT {
    @Test
    void noMessageCrossesTheNetworkInPlaintextAndAnExpiredCertificateShows() throws IOException {
        TestCluster.Builder builder = ShortTimers.brokers(ReferenceCluster.recommended())
                .longTimeouts()
                .controllers(1);
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(builder);
                ReplicationCapture capture = new ReplicationCapture(cluster.servers(), "replication");
                ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
            TestCluster servers = cluster.servers();
            application.awaitBalanced();
            cluster.mqctl("group", "switchover", servers.groupName());
            application.awaitFlow();
            servers.awaitAllInSync();

            Broker killed = servers.master();
            killed.process().kill();
            cluster.awaitContinuesWithout(killed);
            application.awaitFlow();
            killed.start();
            servers.awaitAllInSync();

            new GroupOperator(cluster).rebuild(cluster.slaves().get(0));
            servers.awaitAllInSync();
            application.awaitFlow();
            awaitDescribed(cluster, "(?s).*replication to \\S+, \\S+ uses TLS, which every replica enforces.*");

            ReplicationCapture.Content seen = capture.finish();
            assertEquals(0, seen.bodies());
            assertTrue(seen.bytes() > 100L * application.sends().size(), seen::toString);
            assertEquals(List.of(), application.finish().violations(Rule.LOST, Rule.REORDERED, Rule.PHANTOM));

            // The open connections stay, so only the probes can notice.
            expireCertificate(servers);
            awaitDescribed(cluster, "(?s).*cannot use replica \\d at \\S+ its certificate has expired.*");
        }
    }

    private static void awaitDescribed(ReferenceCluster cluster, String pattern) {
        cluster.servers()
                .await(
                        "the group is described as " + pattern,
                        60,
                        () -> cluster.mqctl(
                                "group", "describe", cluster.servers().groupName()),
                        text -> text.matches(pattern));
    }

    private static void expireCertificate(TestCluster servers) {
        String script = "openssl x509 -in cert.pem -x509toreq -key key.pem -copy_extensions copy | openssl x509 -req"
                + " -copy_extensions copy -CA ../ca/cert.pem -CAkey ../ca/key.pem -days 0 -out ../expired; cp ../expired cert.pem";
        try (ManagedProcess shell = ManagedProcess.start(
                "expire", servers.folder(), List.of("bash", "-ec", "cd secured/group-*; " + script), Map.of())) {
            assertEquals(0, shell.awaitExit(30), () -> shell.tail(20));
        }
    }
}
