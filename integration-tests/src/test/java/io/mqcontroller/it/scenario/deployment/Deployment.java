package io.mqcontroller.it.scenario.deployment;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Three machines for controllers and two for brokers, whose files have the deployment document's keys and nothing else. All ports and
 * timeouts are the defaults. Only the stores' paths and the heaps differ, because the machines share a file system and memory.
 */
final class Deployment implements AutoCloseable {
    static final String GROUP = "broker-a";

    private static final int NAME_SERVER_PORT = 9876;
    private static final int CONTROLLER_PORT = 9877;
    private static final int HTTP_PORT = 9880;

    /** Where the controllers run. */
    enum Layout {
        STANDALONE,
        IN_NAME_SERVER
    }

    private final Layout layout;
    private final Network network = Network.open();
    private final Path folder = Folders.temporary("deployment");
    private final List<Host> machines =
            Stream.of("n0", "n1", "n2").map(network::host).toList();
    private final List<ManagedProcess> servers = new ArrayList<>();
    private final List<Broker> brokers = Stream.of("broker-1", "broker-2")
            .map(name -> new Broker(
                    Checkout.NEWEST_RELEASE, network.host(name), name, folder, Map.of("listenPort", "10911")))
            .toList();

    Deployment(Layout layout) {
        this.layout = layout;
    }

    /** Starts the controllers and the name servers, and waits for both. */
    void startServers() throws IOException {
        String peers = machines.stream()
                .map(machine -> machine.name() + "-" + machine.at(CONTROLLER_PORT))
                .collect(Collectors.joining(";"));
        for (Host machine : machines) {
            String keys = """
                    controllerDLegerGroup = group1
                    controllerDLegerPeers = %s
                    controllerDLegerSelfId = %s
                    controllerStorePath = %s/DledgerController
                    enableElectUncleanMaster = false
                    notifyBrokerRoleChanged = true
                    """.formatted(peers, machine.name(), folder.resolve(machine.name()));
            switch (layout) {
                case STANDALONE -> start(machine, Product.underTest().controller(), "controller.conf", keys);
                case IN_NAME_SERVER -> startNameServer(machine, "enableControllerInNamesrv = true\n" + keys);
            }
        }
        if (layout == Layout.STANDALONE) {
            startNameServer(machines.getFirst(), "");
        }
        await("a controller leads", () -> leader().isPresent());
        for (Host machine : nameServerMachines()) {
            await("the name server listens", () -> {
                new ControllerClient(machine.at(NAME_SERVER_PORT)).close();
                return true;
            });
        }
    }

    private void startNameServer(Host machine, String keys) throws IOException {
        start(machine, Product.underTest().nameServer(), "namesrv.conf", keys);
    }

    private void start(Host machine, Path launcher, String file, String keys) throws IOException {
        Path home = Files.createDirectories(folder.resolve(machine.name()));
        Files.writeString(home.resolve(file), keys);
        servers.add(ManagedProcess.start(
                launcher.getFileName().toString(),
                home,
                machine.command(List.of("nohup", "sh", launcher.toString(), "-c", file)),
                Map.of("JAVA_OPTS", NameServer.SMALL_JVM + " -Duser.home=" + home)));
    }

    /** Starts an unmodified broker without controllers, as it runs before the upgrade. */
    void startPlain(Broker broker, int id, String role) throws IOException {
        broker.use(BrokerKind.UNMODIFIED);
        start(broker, "brokerId = %d\nbrokerRole = %s\n".formatted(id, role));
    }

    /** Starts a broker in controller mode. An unmodified one needs the document's key against losses, which is the agent's default. */
    void startControlled(Broker broker, BrokerKind kind) throws IOException {
        broker.use(kind);
        start(broker, """
                enableControllerMode = true
                controllerAddr = %s
                %s
                """.formatted(
                        addresses(machines, CONTROLLER_PORT),
                        kind == BrokerKind.UNMODIFIED ? "allAckInSyncStateSet = true" : ""));
    }

    private void start(Broker broker, String keys) throws IOException {
        broker.startWith(Files.writeString(folder.resolve(broker.host().name() + ".conf"), """
                brokerClusterName = %s
                brokerName = %s
                namesrvAddr = %s
                storePathRootDir = %s
                %s""".formatted(
                        Broker.CLUSTER, GROUP, nameServers(), broker.store(), keys)));
    }

    Path folder() {
        return folder;
    }

    List<Broker> brokers() {
        return brokers;
    }

    String nameServers() {
        return addresses(nameServerMachines(), NAME_SERVER_PORT);
    }

    private List<Host> nameServerMachines() {
        return layout == Layout.STANDALONE ? machines.subList(0, 1) : machines;
    }

    List<String> metricsTargets() {
        return machines.stream().map(machine -> machine.at(HTTP_PORT)).toList();
    }

    /** The leader's address, as the look-ups give it. */
    Optional<String> leader() throws IOException {
        for (Host machine : machines) {
            try (ControllerClient client = new ControllerClient(machine.at(CONTROLLER_PORT))) {
                if ("true".equals(client.metadata().fields().get("isLeader"))) {
                    return Optional.of(machine.at(CONTROLLER_PORT));
                }
            }
        }
        return Optional.empty();
    }

    String awaitLeader() {
        return await("a controller leads", this::leader, Optional::isPresent).orElseThrow();
    }

    /** Runs on the machine of a follower, so that its requests reach the leader over the network. */
    AdminTool mqadmin() {
        String leader = awaitLeader();
        return new AdminTool(Checkout.NEWEST_RELEASE, folder, nameServers())
                .on(machines.stream()
                        .filter(machine -> !machine.at(CONTROLLER_PORT).equals(leader))
                        .findFirst()
                        .orElseThrow());
    }

    /** Waits until the group is as described, and returns its master. */
    Broker awaitMaster(String what, Predicate<GroupView> condition) {
        GroupView view = await(
                        what,
                        this::group,
                        found -> found.filter(group -> group.master().isPresent())
                                .filter(condition)
                                .isPresent())
                .orElseThrow();
        String address = view.addresses().get(view.master().orElseThrow());
        return brokers.stream()
                .filter(broker -> broker.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    private Optional<GroupView> group() throws IOException {
        Optional<String> leader = leader();
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        try (ControllerClient client = new ControllerClient(leader.get())) {
            return client.group(GROUP);
        }
    }

    void await(String what, Callable<Boolean> condition) {
        await(what, condition, Boolean::booleanValue);
    }

    <T> T await(String what, Callable<T> value, Predicate<T> condition) {
        try {
            return Awaitility.await(what)
                    .atMost(Patience.of(60))
                    .pollInterval(Duration.ofMillis(200))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(value, condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    Stream.concat(
                                    servers.stream().map(server -> server.tail(25)),
                                    brokers.stream().map(Broker::describe))
                            .collect(Collectors.joining("\n", e.getMessage() + "\n", "")),
                    e);
        }
    }

    private static String addresses(List<Host> hosts, int port) {
        return hosts.stream().map(host -> host.at(port)).collect(Collectors.joining(";"));
    }

    @Override
    public void close() {
        try (network) {
            brokers.forEach(Broker::close);
            servers.forEach(ManagedProcess::close);
        }
        Folders.delete(folder);
    }
}
