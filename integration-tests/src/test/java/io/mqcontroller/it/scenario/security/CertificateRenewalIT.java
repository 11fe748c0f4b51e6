package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.process.ManagedProcess;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces the TLS files of a secured cluster under the reference application. */
@NullMarked
@Tag("exclusive")
class CertificateRenewalIT {
    private static final String SERVERS = "controller-n0 namesrv group-DefaultCluster-broker-a";

    @Test
    void runningServersTakeARenewedCertificateAndANewCa() {
        TestCluster.Builder builder = ShortTimers.brokers(ReferenceCluster.recommended())
                .longTimeouts()
                .controllers(1)
                .brokerKey("registerNameServerPeriod", "10000");
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(builder, CertificateRenewalIT::start);
                ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
            TestCluster servers = cluster.servers();
            Broker master = servers.master();
            application.awaitFlow();

            forEachServer(
                    servers,
                    "openssl x509 -in $each/cert.pem -x509toreq -key $each/key.pem -copy_extensions copy"
                            + " | openssl x509 -req -copy_extensions copy -CA ca/cert.pem -CAkey ca/key.pem -days 1 -out renewed; cp renewed $each/cert.pem");
            awaitNewCertificates(servers);
            servers.await(
                    "the controller reports an expiry within a day",
                    30,
                    () -> metrics(servers),
                    page -> page.matches("(?s).*broker_certificate_expiry_seconds\\S+broker-a\\S+ 8\\d{4}\\..*"));

            String report = cluster.mqctl(1, "doctor").output();
            for (String holder : List.of("controller n0", "replica 1 of", "name server")) {
                assertTrue(report.matches("(?s).*FAIL +certificates: " + holder + ".*"), report);
            }

            forEachServer(servers, "cp ../next/$each/cert.pem $each");
            servers.await(
                    "the master and the name server reject a certificate without its key",
                    30,
                    () -> master.hasLogged("tls_files_refused")
                            && servers.nameServer().hasLogged("is not the key of"));

            shell(
                    servers,
                    "cp ../next/group-DefaultCluster-other/{cert,key}.pem group-DefaultCluster-broker-a;"
                            + " cp operator-admin/{cert,key}.pem namesrv");
            servers.await(
                    "both reject the certificate and key of another holder",
                    30,
                    () -> master.hasLogged("which is not this server")
                            && servers.nameServer().hasLogged("which is not this server"));
            assertTrue(served(servers, master.address()).contains("CN = DefaultCluster-broker-a"));
            assertTrue(served(servers, servers.nameServer().address()).contains("CN = namesrv"));

            // As with a self-signed certificate, no file trusts both CAs in between.
            forEachServer(servers, "cp ../next/$each/*.pem $each");
            awaitNewCertificates(servers);
            reconnectBrokers(servers);
            application.awaitFlow();
            master.process().kill();
            application.awaitFlow();
            servers.await(
                    "the companion has reached the controller",
                    30,
                    () -> Files.readString(master.home().resolve("logs/rocketmqlogs/companion.log"))
                            .contains("master is "));

            assertEquals(List.of(), application.finish().violations(Rule.LOST, Rule.REORDERED, Rule.PHANTOM));
        }
    }

    /** Also prepares the next CA, which the application must trust from its start. */
    private static void start(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        servers.nameServer().restartWithLauncher();
        shell(
                servers,
                "grep ^controller controller-n0/controller.conf > ../c.conf; echo brokerName=broker-a > ../b.conf; echo brokerName=other > ../o.conf");
        cluster.mqctl("security", "init", "-c", "c.conf", "--broker", "b.conf", "--broker", "o.conf", "--out", "next");
        shell(servers, "cat ../next/namesrv/ca.pem >> operator-admin/ca.pem");
        servers.heal();
    }

    /** Open connections need no certificate, and would hide a stale one. */
    private static void reconnectBrokers(TestCluster servers) {

        servers.nameServer().restartWithLauncher();
        servers.controllers().killAll();
        servers.controllers().nodes().forEach(servers.controllers()::start);
        servers.await(
                "all agents are back",
                60,
                () -> metrics(servers),
                page -> page.contains("agents_slave 2.0") && page.contains("agents_master 1.0"));
    }

    private static void awaitNewCertificates(TestCluster servers) {
        awaitServed(servers, servers.controllers().addresses(), "controller-n0");
        awaitServed(servers, servers.nameServer().address(), "namesrv");
        servers.brokers().forEach(broker -> awaitServed(servers, broker.address(), "group-DefaultCluster-broker-a"));
    }

    private static void awaitServed(TestCluster servers, String address, String directory) {
        String expected = shell(servers, "openssl x509 -in " + directory + "/cert.pem");
        servers.await(
                address + " serves the new certificate",
                30,
                () -> served(servers, address).contains(expected));
    }

    private static String served(TestCluster servers, String address) {
        return shell(servers, "openssl s_client -connect " + address + " < /dev/null || true");
    }

    /** The controller's pages are for readers, and it may be restarting. */
    private static String metrics(TestCluster servers) {
        return shell(
                servers,
                "cd operator-admin; curl --silent --max-time 10 --cacert ca.pem --user admin:$(cat secret) https://127.0.0.1:"
                        + servers.controllers().nodes().get(0).httpPort()
                        + "/metrics | grep -E '^mqcontroller_(agents|broker_cert)' || true");
    }

    private static void forEachServer(TestCluster servers, String script) {
        shell(servers, "for each in " + SERVERS + "; do " + script + "; done");
    }

    private static String shell(TestCluster servers, String script) {
        try (ManagedProcess shell = ManagedProcess.start(
                "shell-" + System.nanoTime(),
                servers.folder().resolve("secured"),
                List.of("bash", "-ec", script),
                Map.of())) {
            assertEquals(0, shell.awaitExit(30), () -> script + "\n" + shell.tail(20));
            return String.join("\n", shell.lines());
        }
    }
}
