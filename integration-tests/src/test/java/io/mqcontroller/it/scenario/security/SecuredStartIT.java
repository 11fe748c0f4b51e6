package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.fixtures.Stranger;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Ports;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A controller, a name server and two brokers start with the files of {@code mqctl security init}, and with no other security setting. */
class SecuredStartIT {
    private static final String RELEASE = System.getProperty("it.release", Checkout.NEWEST_RELEASE);
    private static final Duration WITHIN = Patience.of(120);
    private static final String SMALL = "-Xms64m -Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    private final Path folder = Folders.temporary("secured-start");
    private final Path files = folder.resolve("secured");
    private final String controller = Host.LOCAL.at(Ports.free());
    private final int nameServerPort = Ports.free();
    private final OperatorCommand mqctl = new OperatorCommand(folder, controller);
    private final List<ManagedProcess> servers = new ArrayList<>();
    private final List<Broker> brokers = new ArrayList<>();

    @AfterEach
    void stop() {
        brokers.forEach(Broker::close);
        servers.forEach(ManagedProcess::close);
        Folders.delete(folder);
    }

    @Test
    void theClusterServesItsOwnAndFailsOver() throws IOException {
        writeFiles();
        startServers();
        startBroker("broker-1");
        startBroker("broker-2");
        String own = files.resolve("controller-n0/controller.conf").toString();
        await(
                "both brokers have an id",
                () -> brokers.stream().allMatch(broker -> broker.id().isPresent()));
        await(
                "both are in the SyncStateSet",
                () -> mqctl.run("-c", own, "group", "describe", "broker-a", "-o", "json")
                                .output()
                                .lines()
                                .filter(line -> line.contains("\"inSync\" : true"))
                                .count()
                        == 2);
        OperatorCommand.Result check = mqctl.throughLauncher().run("-c", own, "security", "check");
        assertEquals(0, check.exitCode(), check::toString);

        Broker master = brokers.stream()
                .filter(broker -> broker.hasLogged("> MASTER"))
                .findFirst()
                .orElseThrow();
        Broker slave = brokers.get(1 - brokers.indexOf(master));
        Path companionLog =
                folder.resolve("home-broker-" + (brokers.indexOf(master) + 1) + "/logs/rocketmqlogs/companion.log");
        await(
                "the companion has verified the controller",
                () -> Files.readString(companionLog).contains("the controllers respond"));
        master.process().kill();
        await(
                "the companion has learnt of the new master",
                () -> Files.readString(companionLog).contains("master is " + slave.address()));

        AdminTool admin = new AdminTool(RELEASE, folder, Host.LOCAL.at(nameServerPort));
        String plaintext = admin.run("getBrokerConfig", "-b", slave.address());
        assertTrue(plaintext.contains("Remoting") && !plaintext.contains("CODE: "), plaintext);
        admin.withTls(files.resolve("operator-admin/tls.properties"));
        String unsigned = admin.run("getBrokerConfig", "-b", slave.address());
        assertTrue(unsigned.contains("CODE: " + Stranger.NO_PERMISSION), unsigned);
        Path tools =
                Files.createDirectories(folder.resolve("home-mqadmin/conf")).resolve("tools.yml");
        Files.copy(files.resolve("operator-admin/tools.yml"), tools);
        String sent = send(admin);
        assertTrue(sent.contains("SEND_OK"), sent);
        assertFalse(slave.hasLogged("rejects this broker's"), slave::describe);
    }

    /** Retries only a timeout: mqadmin allows a fixed 3 s for the send and its TLS handshakes, in a JVM that has just started. */
    private static String send(AdminTool admin) {
        return Awaitility.await("mqadmin's send does not time out")
                .atMost(WITHIN)
                .until(
                        () -> admin.run("sendMessage", "-t", "secured", "-p", "hello"),
                        output -> !output.contains("call timeout"));
    }

    private void writeFiles() {
        Path controllerConf = Folders.writeProperties(
                folder.resolve("controller.conf"),
                Map.of(
                        "controllerDLegerGroup", "it",
                        "controllerDLegerPeers", "n0-" + controller,
                        "controllerDLegerSelfId", "n0",
                        "controllerStorePath", folder.resolve("store-n0").toString(),
                        "httpListenPort", "0",
                        "diskReserveMegabytes", "1"));
        Path brokerConf = Folders.writeProperties(
                folder.resolve("broker.conf"),
                Map.of("brokerName", "broker-a", "namesrvAddr", Host.LOCAL.at(nameServerPort)));
        OperatorCommand.Result init = mqctl.throughLauncher()
                .run(
                        "security",
                        "init",
                        "-c",
                        controllerConf.toString(),
                        "--broker",
                        brokerConf.toString(),
                        "--out",
                        files.toString());
        assertEquals(0, init.exitCode(), init::toString);
    }

    private void startServers() throws IOException {
        servers.add(ManagedProcess.start(
                "controller",
                folder,
                List.of(
                        Product.underTest().controller().toString(),
                        "-c",
                        files.resolve("controller-n0/controller.conf").toString()),
                Map.of("JAVA_OPTS", SMALL)));
        Path conf = Folders.writeProperties(
                folder.resolve("namesrv.conf"), Map.of("listenPort", Integer.toString(nameServerPort)));
        ManagedProcess nameServer = ManagedProcess.start(
                "namesrv",
                folder,
                ApacheCommand.of(
                        RELEASE,
                        folder.resolve("home-namesrv"),
                        SMALL + " " + javaOptions("namesrv/namesrv.env"),
                        "namesrv.NamesrvStartup",
                        "-c",
                        conf.toString()),
                Map.of());
        servers.add(nameServer);
        await("the name server is ready", () -> nameServer.tail(50).contains("boot success"));
    }

    /** {@link Broker} adds what differs between brokers on one machine: ports and paths. */
    private void startBroker(String name) throws IOException {
        String group = "group-DefaultCluster-broker-a/";
        Broker broker = new Broker(RELEASE, Host.LOCAL, name, folder, read(group + "broker.conf"));
        brokers.add(broker);
        broker.use(BrokerKind.WITH_AGENT);
        broker.addJvmOption(javaOptions(group + "broker.env"));
        broker.start();
    }

    private String javaOptions(String file) throws IOException {
        return read(file).get("JAVA_OPT_EXT").replace("\"", "");
    }

    private Map<String, String> read(String file) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(files.resolve(file))) {
            properties.load(reader);
        }
        Map<String, String> values = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
        return values;
    }

    private void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await(what)
                    .atMost(WITHIN)
                    .pollInterval(Duration.ofMillis(200))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    what + "\n"
                            + servers.stream().map(server -> server.tail(30)).collect(Collectors.joining("\n"))
                            + brokers.stream().map(Broker::describe).collect(Collectors.joining()),
                    e);
        }
    }
}
