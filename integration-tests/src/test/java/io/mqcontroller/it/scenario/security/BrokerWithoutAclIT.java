package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses {@code mqadmin} from an untrusted machine on brokers that have a secret, but no ACL. */
@Tag("network")
@NullMarked
class BrokerWithoutAclIT {
    private static final String SECRET = "the-secret-of-the-brokers";

    @Test
    void onlyATrustedHostChangesABrokerAndNoneGetsItsSecret() throws IOException {
        try (Network network = Network.open();
                TestCluster cluster = TestCluster.of("without-acl")
                        .controllers(1)
                        .brokers(2)
                        .agents(2)
                        .emptyStores()
                        .longTimeouts()
                        .placement(network.hostForEach())
                        .untrustedHub()
                        .brokerKey(
                                "innerClientAuthenticationCredentials",
                                "{\"accessKey\":\"inner\",\"secretKey\":\"" + SECRET + "\"}")
                        .brokerKey(
                                "authenticationMetadataProvider",
                                "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider")
                        .start()) {
            Broker master = cluster.master();
            String address = master.address();
            Host controller = cluster.controllers().nodes().getFirst().host();
            String[] weaken = {"-b", address, "-k", "allAckInSyncStateSet", "-v", "false"};

            String shown = admin(cluster).run("getBrokerConfig", "-b", address);
            assertTrue(shown.contains("(not shown)") && !shown.contains(SECRET), shown);
            assertContains(admin(cluster).on(controller).run("listUser", "-b", address), "its response has passwords");
            assertContains(admin(cluster).run("updateBrokerConfig", weaken), "trustedHosts LIST," + Host.HUB.address());
            assertContains(admin(cluster).on(master.host()).run("updateBrokerConfig", weaken), "success");

            OperatorCommand.Result trusted = new OperatorCommand(
                            cluster.folder(), cluster.controllers().addresses())
                    .on(controller)
                    .run("config", "set", "trustedHosts", Host.HUB.address());
            assertEquals(0, trusted.exitCode(), trusted::toString);
            cluster.await(
                    "the broker trusts the new host",
                    60,
                    () -> admin(cluster).run("updateBrokerConfig", weaken).contains("success"));

            // Last, because all tools of a cluster share the file with the credentials.
            AdminTool signing = admin(cluster).signingAs("inner", SECRET);
            assertContains(
                    signing.run("createUser", "-b", address, "-u", "root", "-p", "of-root", "-t", "Super"), "success");
            for (Broker broker : cluster.brokers()) {
                assertContains(
                        admin(cluster).signingAs("root", "of-root").run("listUser", "-b", broker.address()), "inner");
            }

            assertFalse(master.hasLogged(SECRET));
            assertEquals("rwx------", modeOf(master.store()));
            assertEquals("rw-------", modeOf(master.store().resolve("abort")));
        }
    }

    private static AdminTool admin(TestCluster cluster) {
        return new AdminTool(
                Checkout.NEWEST_RELEASE, cluster.folder(), cluster.nameServer().address());
    }

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static void assertContains(String output, String text) {
        assertTrue(output.contains(text), output);
    }
}
