package io.mqcontroller.it.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.aged.Trait;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.client.ClientProcess;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;

/** Brokers that come to our controllers with messages, or leave them: what each such scenario needs. */
abstract class UpgradeScenario {
    static final String VERSION = System.getProperty("it.release", Checkout.NEWEST_RELEASE);
    static final String GROUP = "broker-a";

    final Path folder = Folders.temporary("upgrade");
    private final AgedStore past =
            AgedStore.small(Broker.LOG_FILE_BYTES, System.currentTimeMillis()).without(Trait.MANY_EPOCHS);
    private final List<AutoCloseable> running = new ArrayList<>();
    final NameServer nameServer = add(new NameServer(VERSION, Host.LOCAL, folder));
    final ControllerCluster controllers =
            add(new ControllerCluster(ControllerKind.OURS, 1, folder.resolve("controllers"), Map.of()));

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : running) {
            part.close();
        }
        Folders.delete(folder);
    }

    static long acknowledged(ClientProcess producer) {
        return Send.parse(producer.lines()).stream()
                .filter(Send::isAcknowledged)
                .count();
    }

    void createTopic(String topic, Broker... brokers) {
        createTopic(nameServer, topic, brokers);
    }

    void createTopic(NameServer routedBy, String topic, Broker... brokers) {
        await("they take commands", () -> Stream.of(brokers)
                .allMatch(broker -> broker.process().tail(50).contains("boot success")));
        ClientProcess.createTopic(
                folder,
                routedBy.address(),
                topic,
                4,
                Stream.of(brokers).map(Broker::address).toList());
    }

    Broker plain(String version, String name, int id, String role) {
        Broker broker = broker(
                version,
                name,
                Map.of("enableControllerMode", "false", "brokerId", Integer.toString(id), "brokerRole", role));
        broker.beginWith(past);
        return broker;
    }

    /** Over the store that a broker of this name has left. */
    Broker controlled(String name) {
        return broker(
                VERSION,
                name,
                Map.of(
                        "controllerAddr",
                        controllers.addresses(),
                        "allAckInSyncStateSet",
                        "true",
                        "controllerHeartBeatTimeoutMills",
                        TestCluster.LONG_HEARTBEAT_TIMEOUT_MS,
                        "checkSyncStateSetPeriod",
                        "1000"));
    }

    /** The same with an agent, and started. */
    Broker withAgent(String name) {
        Broker broker = controlled(name);
        broker.use(BrokerKind.WITH_AGENT);
        broker.start();
        return broker;
    }

    Broker broker(String version, String name, Map<String, String> keys) {
        Map<String, String> all = new TreeMap<>(Map.of("brokerName", GROUP, "namesrvAddr", nameServer.address()));
        all.putAll(keys);
        return add(new Broker(version, Host.LOCAL, name, folder, all));
    }

    /** Whoever sends to it is refused from now on. */
    void forbidWrites(Broker master) {
        setPermission(master, 4);
    }

    /** @param permission 4: to read; 6: to write as well */
    void setPermission(Broker master, int permission) {
        String printed = new AdminTool(VERSION, folder, nameServer.address())
                .run(
                        "updateBrokerConfig",
                        "-b",
                        master.address(),
                        "-k",
                        "brokerPermission",
                        "-v",
                        Integer.toString(permission));
        assertTrue(printed.contains("success"), printed);
    }

    /** As the description advises. */
    static void emptyStore(Broker broker) throws IOException {
        try (Stream<Path> parts = Files.list(broker.store())) {
            parts.filter(part -> !Set.of("brokerIdentity", "config")
                            .contains(part.getFileName().toString()))
                    .forEach(Folders::delete);
        }
    }

    String describe() {
        return mqctl("group", "describe", GROUP).output();
    }

    OperatorCommand.Result mqctl(String... arguments) {
        return new OperatorCommand(folder, controllers.addresses()).run(arguments);
    }

    GroupView group(Predicate<GroupView> condition) {
        await(
                "the group is as it should be",
                () -> controllers.group(GROUP).filter(condition).isPresent());
        return controllers.group(GROUP).orElseThrow();
    }

    <T extends AutoCloseable> T add(T part) {
        running.add(0, part);
        return part;
    }

    void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await(what)
                    .atMost(Patience.of(60))
                    .pollInterval(Duration.ofMillis(200))
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            StringBuilder state = new StringBuilder(controllers.describe());
            running.stream()
                    .filter(Broker.class::isInstance)
                    .forEach(broker -> state.append(((Broker) broker).describe()));
            throw new AssertionError("not in time: " + what + "\n" + state, e);
        }
    }
}
