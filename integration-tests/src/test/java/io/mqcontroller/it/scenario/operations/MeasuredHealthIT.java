package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.AdminSession;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Causes faults that leave every process running and in sync. */
@NullMarked
@Tag("network")
class MeasuredHealthIT {
    @Test
    void eachFaultIsReportedWithItsReasonUntilItEnds() {
        try (Network network = Network.open();
                ReferenceCluster cluster = ReferenceCluster.startSecured(ReferenceCluster.recommended()
                        .controllers(1)
                        .longTimeouts()
                        .placement(network.hostForEach()));
                AdminSession admin = cluster.mqadmin()) {
            String group = cluster.servers().groupName();
            Broker master = cluster.servers().master();
            Broker slave = cluster.slaves().get(0);
            String to = "--to=" + slave.id().orElseThrow();
            awaitReport(cluster, " is ok");

            network.silence(slave.port() + 1, master.host());
            assertTrue(assertThrows(AssertionError.class, () -> cluster.mqctl("group", "switchover", group, to))
                    .toString()
                    .contains("Connect timed out"));
            awaitReport(cluster, ":" + (slave.port() + 1) + ": Connect timed out");
            network.heal();
            awaitReport(cluster, " is ok");

            configure(admin, slave, "brokerPermission", 4);
            awaitReport(cluster, "forbids writes");
            configure(admin, slave, "brokerPermission", 6);

            admin.run("wipeWritePerm", "-b", group);
            awaitReport(cluster, "its route is read-only");
            cluster.servers().nameServer().restartAs(master.release());
            awaitReport(cluster, " is ok");

            rejectAllSends(cluster, admin);
            assertEquals(master, cluster.servers().master());
            cluster.mqctl("group", "switchover", group, to);
        }
    }

    @Test
    void aBusyOrIdleGroupIsOkUnlessNewClientsCouldNotUseIt() {
        try (Network network = Network.open();
                ReferenceCluster cluster = ReferenceCluster.startUnsecured(ReferenceCluster.recommended()
                        .controllers(1)
                        .longTimeouts()
                        .placement(network.hostForEach()))) {
            Broker master = cluster.servers().master();
            awaitReport(cluster, " is ok");
            saturate(cluster);

            network.blockNewConnections(master.port(), master.host());
            awaitReport(cluster, "has no usable route");
            // The summary of all groups is refreshed periodically.
            Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> cluster.mqctl(1, "health"));
            network.heal();
            awaitReport(cluster, " is ok");

            List<Broker> slaves = cluster.slaves();
            NameServer other = cluster.servers().addNameServer(network.hub());
            slaves.get(0).configure("namesrvAddr", other.address());
            slaves.get(1).configure("namesrvAddr", "");
            slaves.forEach(Fault.KILLED::strike);
            slaves.forEach(Fault.KILLED::heal);
            cluster.servers().awaitAllInSync();
            awaitReport(cluster, other.address() + ": the master is not registered there");
            awaitReport(cluster, "namesrvAddr is not set");
            assertEquals(master, cluster.servers().master());
        }
    }

    /** Sends as fast as the group responds. A slave may lag meanwhile, but no measurement may report a problem. */
    private static void saturate(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        TestTopic topic =
                TestTopic.of(servers, "busy").create(4, List.of(servers.master().address()));
        try (Load producer = Load.start(topic, Client.producer(100_000, 1_000).with("keys", "small"))) {
            CompletableFuture<Void> large = CompletableFuture.runAsync(() -> topic.fill(200));
            Set<String> lists = new HashSet<>();
            servers.await("the load is stored", 180, () -> {
                lists.add(cluster.mqctl("group", "list", "-o", "json"));
                return large.isDone() && producer.sends().size() >= 3_000;
            });
            large.join();
            assertEquals(
                    Optional.empty(),
                    lists.stream()
                            .filter(Pattern.compile("SENDS_FAIL|NO_ROUTE|CHECK_FAILED")
                                    .asPredicate())
                            .findAny());
        }
    }

    /** By a setting that the agent does not know. */
    private static void rejectAllSends(ReferenceCluster cluster, AdminSession admin) {
        Broker master = cluster.servers().master();
        try (ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
            application.awaitFlow();
            configure(admin, master, "startAcceptSendRequestTimeStamp", Long.MAX_VALUE);
            awaitReport(cluster, "fails most sends");
            awaitReport(cluster, "broker unable to service");
            configure(admin, master, "startAcceptSendRequestTimeStamp", 0);
            awaitReport(cluster, " is ok");
        }
    }

    private static void configure(AdminSession admin, Broker broker, String key, long value) {
        admin.run("updateBrokerConfig", "-b", broker.address(), "-k", key, "-v", Long.toString(value));
    }

    private static void awaitReport(ReferenceCluster cluster, String text) {
        cluster.servers()
                .await("the report has '" + text + "'", 60, () -> describe(cluster), report -> report.contains(text));
    }

    private static String describe(ReferenceCluster cluster) {
        return cluster.mqctl("group", "describe", cluster.servers().groupName());
    }
}
