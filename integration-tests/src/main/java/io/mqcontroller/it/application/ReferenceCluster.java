package io.mqcontroller.it.application;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.operator.AdminSession;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.SocketFactory;

/** Runs the cluster of the reference application, and gives the operator and applications their credentials. */
public final class ReferenceCluster implements AutoCloseable {
    /** Enough for a roll. */
    static final int COMMAND_TIMEOUT_S = 600;

    private final TestCluster servers;
    private final Optional<SecurityFiles> security;

    private ReferenceCluster(TestCluster servers, Optional<SecurityFiles> security) {
        this.servers = servers;
        this.security = security;
    }

    /** Three controllers, a name server, and three replicas with the agent and {@code conf/broker-safe.conf}. */
    public static TestCluster.Builder recommended() {
        return TestCluster.of("reference").recommended();
    }

    /** Starts a cluster with the files of {@code mqctl security init}. */
    public static ReferenceCluster startSecured(TestCluster.Builder builder) {
        return startSecured(builder, cluster -> cluster.servers.heal());
    }

    /** @param start starts the secured controllers and brokers */
    public static ReferenceCluster startSecured(TestCluster.Builder builder, Consumer<ReferenceCluster> start) {
        return start(builder, true, start);
    }

    /** @param start starts the controllers and brokers */
    public static ReferenceCluster start(
            TestCluster.Builder builder, boolean secured, Consumer<ReferenceCluster> start) {
        TestCluster servers = builder.prepare();
        try {
            ReferenceCluster cluster = new ReferenceCluster(
                    servers, secured ? Optional.of(SecurityFiles.install(servers)) : Optional.empty());
            start.accept(cluster);
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            servers.close();
            throw e;
        }
    }

    public static ReferenceCluster startUnsecured(TestCluster.Builder builder) {
        return start(builder, false, cluster -> cluster.servers.heal());
    }

    public TestCluster servers() {
        return servers;
    }

    /** Starts a further name server. Brokers register with it from their next start on. */
    public void addNameServer(Host host) {
        NameServer added = servers.addNameServer(host);
        security.ifPresent(files -> files.secure(added, servers));
        servers.await("the added name server is ready", 60, added::isReady);
    }

    /** Completes the layout of three machines, whose first already has a name server. */
    public void addNameServerBesideEachBroker() {
        servers.brokers().stream().skip(1).forEach(broker -> addNameServer(broker.host()));
    }

    /** Returns a secured controller that is configured as a cluster of its own, with a certificate of the same CA. */
    public ControllerNode prepareStandbyController(String id, Host host) {
        return security.orElseThrow().standbyController(this, id, host);
    }

    /** Prepares a group of unmodified brokers without controllers, with this cluster's name server, certificate and administrator. */
    public TestCluster prepareUnmanagedGroup(TestCluster.Builder builder) {
        TestCluster group = builder.agents(0)
                .brokerKey("enableControllerMode", "false")
                .brokerKey("brokerId", "0")
                .brokerKey("brokerRole", "ASYNC_MASTER")
                .beside(servers);
        security.ifPresent(files -> group.brokers().forEach(files::secure));
        return group;
    }

    /** Gives a broker that was added later the group's certificate and credentials. */
    public void secure(Broker broker) {
        security.orElseThrow().secure(broker);
    }

    /** Starts {@code mqadmin} as the administrator. */
    public AdminSession mqadmin() {
        return new AdminSession(
                Checkout.NEWEST_RELEASE, servers.folder(), servers.nameServer().address(), adminClientOptions());
    }

    public List<Broker> slaves() {
        Broker master = servers.master();
        return servers.brokers().stream().filter(broker -> broker != master).toList();
    }

    /** Waits until the group has a master, and this replica is outside the SyncStateSet. */
    public void awaitContinuesWithout(Broker broker) {
        long id = broker.id().orElseThrow();
        servers.awaitGroup(
                "the group continues without replica " + id,
                60,
                view -> view.master().isPresent() && !view.inSync().contains(id));
    }

    /** The JVM options with which the client driver acts as the administrator. */
    public List<String> adminClientOptions() {
        return security.map(SecurityFiles::adminClientOptions).orElse(List.of());
    }

    /** The administrator's {@code accessKey} or {@code secretKey} in a secured cluster. */
    public String admin(String key) {
        return security.orElseThrow().admin(key);
    }

    /** Makes TLS connections to a secured cluster. */
    public SocketFactory sockets() {
        return security.orElseThrow().operatorSockets();
    }

    /** Starts an application. In a secured cluster it gets a user that may use only its topics. */
    public ReferenceApplication startApplication(String name, List<String> jvmOptions) {
        return startApplication(servers, name, jvmOptions);
    }

    /** The same without the permission for transaction checks, which only unmodified brokers need. */
    public ReferenceApplication startApplicationWithOwnTopicsOnly(String name, List<String> jvmOptions) {
        List<String> options = new ArrayList<>(jvmOptions);
        options.add("-Dit.ownTopicsOnly=true");
        return startApplication(name, options);
    }

    public ReferenceApplication startApplication(TestCluster group, String name, List<String> jvmOptions) {
        List<String> options = new ArrayList<>(jvmOptions);
        security.ifPresent(files -> options.addAll(files.applicationOptions(name)));
        return ReferenceApplication.start(group, name, options);
    }

    /** Runs {@code mqctl} as the operator, and returns its output. The command must succeed. */
    public String mqctl(String... arguments) {
        return mqctl(0, arguments).output();
    }

    public OperatorCommand.Result mqctl(int expectedExitCode, String... arguments) {

        OperatorCommand.Result result = new OperatorCommand(
                        servers.folder(), servers.controllers().addresses().replace(';', ','))
                .runWithin(COMMAND_TIMEOUT_S, asOperator(arguments).toArray(new String[0]));
        if (result.exitCode() != expectedExitCode) {
            throw new AssertionError("mqctl " + String.join(" ", arguments) + ": " + result + servers.describe());
        }
        return result;
    }

    /** Starts {@code mqctl} as a process that a test can kill. */
    public ManagedProcess startMqctl(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Checkout.root().resolve("bin/mqctl").toString(),
                "--endpoints=" + servers.controllers().addresses()));
        command.addAll(asOperator(arguments));
        return ManagedProcess.start(
                "mqctl",
                servers.folder(),
                command,
                Map.of("MQCTL_CACHE", servers.folder().toString()));
    }

    private List<String> asOperator(String... arguments) {
        List<String> words =
                new ArrayList<>(security.map(SecurityFiles::mqctlOptions).orElse(List.of()));
        words.add("--timeout=" + Patience.of(10).toSeconds() + "s");
        words.addAll(List.of(arguments));
        return words;
    }

    @Override
    public void close() {
        servers.close();
    }
}
