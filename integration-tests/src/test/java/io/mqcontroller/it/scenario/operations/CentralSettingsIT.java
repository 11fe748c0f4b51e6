package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Changes the settings of real brokers with {@code mqctl config}. */
@NullMarked
class CentralSettingsIT {
    private static final int UPDATE_BROKER_CONFIG = 25;
    private static final int GET_BROKER_CONFIG = 26;
    private static final int GET_BROKER_CLUSTER_INFO = 106;
    private static final String DYNAMIC = "fileReservedTime";
    private static final String STATIC = "pullMessageThreadPoolNums";

    @Test
    void everyReplicaGetsTheSettingsAndKeepsThem() throws IOException {
        try (TestCluster cluster = TestCluster.of("central-settings")
                .controllers(1)
                .brokers(2)
                .agents(2)
                .longTimeouts()
                .emptyStores()
                .brokerKey(DYNAMIC, "80")
                .brokerKey(STATIC, "4")
                .brokerKey("registerNameServerPeriod", "60000")
                .start()) {
            Broker master = cluster.master();
            Broker slave = cluster.brokers().get(1 - cluster.brokers().indexOf(master));

            changeWhileOneIsDown(cluster, master, slave);
            restartWithoutControllers(cluster, slave);

            Broker added = cluster.add(Map.of());
            added.use(BrokerKind.WITH_AGENT);
            added.start();
            cluster.awaitAllInSync();
            assertValues(added, "96", "7");

            replaceNameServer(cluster);

            config(cluster, "unset", DYNAMIC, STATIC);
            assertValues(master, "80", "4");
            assertValues(added, "80", "7");
        }
    }

    private static void changeWhileOneIsDown(TestCluster cluster, Broker master, Broker slave) throws IOException {
        Path file = master.writeConfiguration();
        String written = Files.readString(file);
        try (Load load = Load.start(cluster)) {
            load.awaitMore(20);
            slave.process().terminate(60);

            String report = config(cluster, "set", DYNAMIC, "96", STATIC, "7", "-o", "json");
            assertTrue(report.contains("PENDING_RESTART"), report);
            assertValues(master, "96", "4");
            assertEquals(written, Files.readString(file));
            String rejection =
                    call(master.address(), UPDATE_BROKER_CONFIG, DYNAMIC + "=1").remark();
            assertTrue(rejection.contains("mqctl config set " + DYNAMIC), rejection);

            slave.start();
            cluster.awaitAllInSync();
            assertValues(slave, "96", "7");
            load.awaitMore(20);
            load.finishAndCheck();
        }
    }

    private static void restartWithoutControllers(TestCluster cluster, Broker slave) throws IOException {
        cluster.await(
                "the slave has stored them",
                60,
                () -> Files.exists(slave.store().resolve("centralSettings")));
        cluster.controllers().killAll();
        slave.process().kill();
        slave.start();
        cluster.await(
                "the slave has started", 120, () -> slave.hasBooted() && RemotingClient.canConnect(slave.address()));
        assertValues(slave, "96", "7");
        cluster.controllers().startAll();
        cluster.controllers().awaitLeader();
    }

    /** The periodic registration and the expiry of routes both take longer than these waits. */
    private static void replaceNameServer(TestCluster cluster) {
        NameServer next = cluster.addNameServer(Host.LOCAL);
        cluster.await("the name server is ready", 120, next::isReady);

        config(cluster, "set", "namesrvAddr", next.address());

        List<String> all = cluster.brokers().stream().map(Broker::address).toList();
        cluster.await("the new name server lists all", 30, () -> all.equals(listedAt(next, all)));
        cluster.await(
                "the old name server lists none",
                30,
                () -> listedAt(cluster.nameServer(), all).isEmpty());
        String description = mqctl(cluster, "group", "describe", cluster.groupName());
        assertFalse(description.contains(cluster.nameServer().address()), description);
    }

    private static List<String> listedAt(NameServer nameServer, List<String> brokers) throws IOException {
        String routes = call(nameServer.address(), GET_BROKER_CLUSTER_INFO, "").bodyText();
        return brokers.stream().filter(routes::contains).toList();
    }

    private static void assertValues(Broker broker, String ofDynamic, String ofStatic) throws IOException {
        Properties values = new Properties();
        values.load(
                new StringReader(call(broker.address(), GET_BROKER_CONFIG, "").bodyText()));
        assertEquals(List.of(ofDynamic, ofStatic), List.of(values.getProperty(DYNAMIC), values.getProperty(STATIC)));
    }

    private static RemotingFrame call(String address, int code, String body) throws IOException {
        try (RemotingClient client = new RemotingClient(address)) {
            return client.call(code, Map.of(), body, 30_000);
        }
    }

    private static String config(TestCluster cluster, String... arguments) {
        return mqctl(
                cluster,
                Stream.of(
                                List.of("config"),
                                List.of(arguments),
                                List.of("--cluster", Broker.CLUSTER, "--yes", "--wait", "60s"))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    private static String mqctl(TestCluster cluster, String... arguments) {
        OperatorCommand.Result result =
                new OperatorCommand(cluster.folder(), cluster.controllers().addresses()).runWithin(120, arguments);
        assertEquals(0, result.exitCode(), result::toString);
        return result.output();
    }
}
