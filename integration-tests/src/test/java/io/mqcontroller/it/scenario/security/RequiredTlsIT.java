package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Compares {@code mqctl doctor} with what the ports of a secured cluster do. One broker and one name server still accept plaintext. */
@NullMarked
class RequiredTlsIT {
    private static final String TOPIC = "encrypted";
    private static final String PERMISSIVE = "-Dtls.server.mode=permissive";
    private static final int GET_BROKER_RUNTIME_INFO = 28;

    @Test
    void doctorNamesThePortsAndClientsWithoutTls() throws IOException {
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(
                ReferenceCluster.recommended().longTimeouts().controllers(1), secured -> {
                    secured.servers().brokers().get(2).addJvmOption(PERMISSIVE);
                    secured.servers().heal();
                })) {
            TestCluster servers = cluster.servers();
            Broker strict = servers.brokers().get(0);
            String lax = servers.brokers().get(2).address();
            for (String address :
                    List.of(servers.nameServer().address(), strict.address(), "127.0.0.1:" + (strict.port() - 2))) {
                try (RemotingClient plain = new RemotingClient(address)) {
                    assertThrows(IOException.class, () -> call(plain), address);
                }
            }
            String withoutClients = awaitDoctor(
                    cluster,
                    "TLS: required by the controllers' HTTP ports",
                    "TLS: required by the brokers' client ports at ",
                    "TLS: the brokers' client ports at " + lax + " accept plaintext",
                    "TLS: required by the name servers",
                    "is encrypted, which every broker enforces");
            assertFalse(withoutClients.contains(" clients: "), withoutClients);

            DriverLauncher driver =
                    new DriverLauncher(servers.folder(), servers.nameServer().address(), cluster.adminClientOptions());
            driver.createTopic(TOPIC, List.of(servers.master()));
            try (RemotingClient plain = new RemotingClient(lax);
                    Load producer = Load.start(
                            new TestTopic(driver, TOPIC),
                            Client.producer(5, 3_600_000)
                                    .ofRelease("5.5.1")
                                    .inJvm(List.of("-Xmx96m", "-XX:TieredStopAtLevel=1")))) {
                call(plain);
                awaitDoctor(
                        cluster,
                        "without TLS: 1 connection, for example from 127.0.0.1",
                        "can prolong a failover: ",
                        ", for example from 127.0.0.1 (Java 5.5.1)");

                // The producer keeps its route, so the companion must carry its TLS.
                servers.master().process().kill();
                long killedMs = System.currentTimeMillis();
                servers.await(
                        "the producer continues",
                        60,
                        () -> !producer.history().acknowledgedSince(killedMs).isEmpty());
            }

            servers.nameServer().addJvmOption(PERMISSIVE);
            servers.nameServer().restartAs(strict.release());
            awaitDoctor(cluster, "TLS: the name servers accept plaintext");
        }
    }

    private static void call(RemotingClient client) throws IOException {
        client.call(GET_BROKER_RUNTIME_INFO, Map.of(), "", 30_000);
    }

    /** A single controller is a problem, so the exit code is always 1. */
    private static String awaitDoctor(ReferenceCluster cluster, String... lines) {
        return cluster.servers()
                .await(
                        "doctor reports " + List.of(lines),
                        60,
                        () -> cluster.mqctl(1, "doctor").output(),
                        report -> List.of(lines).stream().allMatch(report::contains));
    }
}
