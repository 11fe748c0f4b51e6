package io.mqcontroller.it.scenario.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.check.Headroom;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.manual.ManualPage;
import io.mqcontroller.it.operator.AdminSession;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.scenario.examples.ExampleProcess.Entry;
import io.mqcontroller.it.scenario.examples.ExampleProcess.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs both examples with the manual's commands, on three machines that each have a controller, a name server and a broker. The
 * servers require TLS, and there is no virtual IP. Build the examples with {@code -Pexamples}: the test's network cannot download.
 */
@Tag("exclusive")
@Tag("network")
class ExamplesIT {
    /** Leaves headroom on two cores. */
    private static final int SPRING_RATE = Integer.getInteger("load.rate", 40);

    private static final int JAVA_RATE = 5;
    /** Longer than the send timeout, so that each send of an event has its result. */
    private static final int WATCH_S = 20;

    private final List<String> pageCommands =
            ManualPage.read(ApplicationsPage.ENGLISH).commands("on-a-secured-cluster");
    private final List<String> violations = new ArrayList<>();
    private final List<String> withoutVerdict = new ArrayList<>();

    @Test
    void theExamplesVerifyTheServersAndContinueThroughEachChangeOfMaster() throws IOException {
        try (Network network = Network.open();
                ReferenceCluster cluster = startCluster(network)) {
            createUserAndTopic(cluster);
            assertOnlyVerifiedTlsConnects(cluster);
            Path directory = directoryWithCa(cluster.servers(), "secured");
            try (ExampleProcess java = start(cluster, "java", JAVA_RATE, directory, tlsOptions());
                    ExampleProcess spring = start(cluster, "spring-boot", SPRING_RATE, directory, tlsOptions())) {
                List<ExampleProcess> examples = List.of(java, spring);
                for (ExampleProcess example : examples) {
                    awaitAllReceived(cluster.servers(), example, 0);
                    assertSettingsReachBothClients(example);
                }
                changeMasters(network, cluster, examples);
            }
        }
        assertEquals(List.of(), violations);
        assumeTrue(withoutVerdict.isEmpty(), withoutVerdict::toString);
    }

    private static ReferenceCluster startCluster(Network network) {
        TestCluster.Builder builder = ReferenceCluster.recommended()
                .placement(network.threeMachines())
                // Each event stands for an isolated fault, not for a flapping group.
                .controllerKey("flappingBackoffMaxSeconds", "0");
        return ReferenceCluster.startSecured(builder, cluster -> {
            cluster.addNameServerBesideEachBroker();
            cluster.servers().heal();
        });
    }

    private void createUserAndTopic(ReferenceCluster cluster) {
        List<String> guide = ManualPage.read("install.md").commands("create-an-applications-user");
        try (AdminSession mqadmin = cluster.mqadmin()) {
            // The guide's commands reach only the brokers that have registered.
            cluster.servers()
                    .await(
                            "the brokers have registered",
                            90,
                            () -> mqadmin.run("clusterList"),
                            list -> cluster.servers().brokers().stream()
                                    .allMatch(broker -> list.contains(broker.address())));
            for (List<String> command : List.of(
                    words(guide, "createUser"), words(guide, "createAcl"), words(pageCommands, "updateTopic"))) {
                String output =
                        mqadmin.run(command.get(1), command.stream().skip(2).toArray(String[]::new));
                assertTrue(output.contains("success"), output);
            }
        }
    }

    private void assertOnlyVerifiedTlsConnects(ReferenceCluster cluster) throws IOException {
        TestCluster servers = cluster.servers();
        ControllerCluster controllers = servers.controllers();
        Path configuration = controllers.writeConfiguration(controllers.nodes().get(0));
        cluster.mqctl(
                "cert",
                "create",
                "-c",
                configuration.toString(),
                "--out=" + servers.folder().resolve("other"));
        Path wrongCa = directoryWithCa(servers, "other");
        List<String> verbose = new ArrayList<>(tlsOptions());
        // The client reports the reason only to its log, asynchronously.
        verbose.add("-Djavax.net.debug=ssl");
        assertStartFails(start(cluster, "java", 1, wrongCa, verbose), "PKIX path");
        assertStartFails(start(cluster, "spring-boot", 1, wrongCa, verbose), "PKIX path");
        assertStartFails(
                start(cluster, "spring-boot", 1, servers.folder().resolve("plain"), List.of()),
                "RemotingSendRequestException");
    }

    private static void assertStartFails(ExampleProcess example, String reason) {
        try (example) {
            int exitCode = example.process().awaitExit(90);
            String output = String.join("\n", example.process().lines());
            assertEquals(1, exitCode, output);
            assertTrue(output.contains(reason), output);
            assertTrue(output.contains("The CA is wrong"), output);
            assertTrue(output.contains("The name servers require TLS"), output);
            assertEquals(List.of(), example.since(0, Verb.SENT));
        }
    }

    private static void assertSettingsReachBothClients(ExampleProcess example) throws IOException {
        Map<String, String> settings =
                ApplicationsPage.read(ApplicationsPage.ENGLISH).settings();
        List<String> clients = example.startedClients();
        assertEquals(2, clients.size(), clients::toString);
        for (String client : clients) {
            assertTrue(client.contains("useTLS=true"), client);
            // RocketMQ does not log the others. Without them, sends fail when the machine is lost.
            for (String name : List.of("pollNameServerInterval", "heartbeatBrokerInterval", "mqClientApiTimeout")) {
                assertTrue(client.contains(name + "=" + settings.get(name) + ","), name + " in " + client);
            }
        }
    }

    private void changeMasters(Network network, ReferenceCluster cluster, List<ExampleProcess> examples) {
        TestCluster servers = cluster.servers();
        watch("switchover", servers, examples, () -> cluster.mqctl("group", "switchover", servers.groupName()));
        servers.heal();
        watch(
                "master killed",
                servers,
                examples,
                () -> servers.master().process().kill());
        servers.heal();
        Host machine = servers.master().host();
        boolean leads = servers.controllers().awaitLeader().host().equals(machine);
        watch(
                leads ? "machine lost with the leader" : "machine lost",
                servers,
                examples,
                () -> network.unplug(machine));
    }

    private void watch(String event, TestCluster servers, List<ExampleProcess> examples, Runnable cause) {
        Headroom headroom = Headroom.await(Duration.ofSeconds(Long.getLong("load.settleSeconds", 30)));
        long eventMs = System.currentTimeMillis();
        cause.run();
        examples.forEach(example -> awaitAllReceived(servers, example, eventMs));
        for (ExampleProcess example : examples) {
            List<Entry> failed = example.since(eventMs, Verb.FAILED);
            String result =
                    "examples/%s at %d/s, %s: sends paused for %d ms, the consumer for %d ms, %d sends failed; before: %s"
                            .formatted(
                                    example.process().name(),
                                    example.perSecond(),
                                    event,
                                    example.longestGapMs(eventMs, Verb.SENT),
                                    example.longestGapMs(eventMs, Verb.RECEIVED),
                                    failed.size(),
                                    headroom);
            Report.line(result);
            if (!headroom.isEnough()) {
                withoutVerdict.add(result);
            } else if (!failed.isEmpty()) {
                violations.add(result + "; the first: " + failed.get(0));
            }
        }
    }

    /** Waits for further sends, and then until every order that was ever acknowledged has arrived. */
    private static void awaitAllReceived(TestCluster servers, ExampleProcess example, long sinceWallMs) {
        String name = example.process().name();
        servers.await(name + " sends", 120, () -> {
            assertTrue(example.process().isRunning(), () -> example.process().tail(60));
            return example.since(sinceWallMs, Verb.SENT).size() >= WATCH_S * example.perSecond();
        });
        List<Entry> sent = example.since(0, Verb.SENT);
        servers.await(name + " receives each acknowledged order", 90, () -> example.notReceived(sent), Set::isEmpty);
    }

    private static ExampleProcess start(
            ReferenceCluster cluster, String example, int perSecond, Path directory, List<String> options) {
        String nameServers = cluster.servers().nameServers();
        return new ExampleProcess(
                example,
                perSecond,
                directory,
                options,
                Map.of("NAMESRV_ADDR", nameServers, "ROCKETMQ_USER", "orders", "ROCKETMQ_SECRET", "SECRET"));
    }

    private static Path directoryWithCa(TestCluster servers, String certificates) throws IOException {
        Path directory = Files.createDirectory(servers.folder().resolve("trusts-" + certificates));
        Files.copy(servers.folder().resolve(certificates + "/operator-admin/ca.pem"), directory.resolve("ca.pem"));
        return directory;
    }

    private List<String> tlsOptions() {
        return words(pageCommands, "examples/run").stream()
                .filter(word -> word.startsWith("-D"))
                .toList();
    }

    /** Splits the first command that contains this text. No word of these commands contains whitespace. */
    private static List<String> words(List<String> commands, String text) {
        String command = commands.stream()
                .filter(each -> each.contains(text))
                .findFirst()
                .orElseThrow();
        return List.of(command.split("[\\s\\\\']+"));
    }
}
