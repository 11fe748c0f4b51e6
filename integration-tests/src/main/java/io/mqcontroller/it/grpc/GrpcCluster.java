package io.mqcontroller.it.grpc;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.AdminSession;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Ports;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs two brokers with a proxy in each, a separate proxy, and an application for each library and kind of proxy. */
public final class GrpcCluster implements AutoCloseable {
    private static final String SEND_PAUSE_MS = "50";
    private static final String RELEASE = Checkout.NEWEST_RELEASE + "-proxy";

    private final TestCluster cluster;
    private final AdminSession admin;
    private final int routeRefreshSeconds;
    private final Map<Broker, String> endpoints = new HashMap<>();
    private final List<Load> applications = new ArrayList<>();
    private final int separateRemotingPort = Ports.free();
    private String separateEndpoint;
    private ManagedProcess separate;
    private int topics;

    /**
     * Starts only the name server and {@code mqadmin}.
     *
     * @param routeRefreshSeconds the proxies' {@code topicRouteServiceCacheRefreshSeconds}
     */
    public GrpcCluster(TestCluster.Builder builder, int routeRefreshSeconds) {
        GrpcLibrary.install();
        this.routeRefreshSeconds = routeRefreshSeconds;
        // Pop consumers need the timer wheel.
        cluster = builder.version(RELEASE).brokerKey("timerWheelEnable", "true").prepare();
        admin = new AdminSession(RELEASE, cluster.folder(), cluster.nameServer().address());
        for (Broker broker : cluster.brokers()) {
            broker.use(BrokerKind.WITH_INSTALLED_PROXY);
            endpoints.put(broker, configureProxy(broker.home(), Ports.free()));
        }
    }

    public TestCluster cluster() {
        return cluster;
    }

    /** Starts the controllers, brokers and proxies. */
    public void start() {
        cluster.heal();
        Path home = cluster.folder().resolve("home-proxy");
        separateEndpoint = configureProxy(home, separateRemotingPort);
        List<String> command = ApacheCommand.of(
                RELEASE,
                home,
                "-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
                "proxy.ProxyStartup",
                "-pm",
                "cluster",
                "-n",
                cluster.nameServer().address());
        separate = ManagedProcess.start("proxy", cluster.folder(), command, Map.of("RMQ_PROXY_HOME", home.toString()));
        awaitProxy(separateEndpoint);
    }

    /** Returns the endpoint. Proxies on one machine differ in their ports, which only {@code useEndpointPortFromRequest} preserves. */
    private String configureProxy(Path home, int remotingPort) {
        int port = Ports.free();
        String json = """
                {"rocketMQClusterName": "%s", "grpcServerPort": %d, "remotingListenPort": %d, "localServeAddr": "127.0.0.1",
                 "remotingAccessAddr": "127.0.0.1", "useEndpointPortFromRequest": true, "topicRouteServiceCacheRefreshSeconds": %d}
                """.formatted(Broker.CLUSTER, port, remotingPort, routeRefreshSeconds);
        try {
            Files.writeString(Files.createDirectories(home.resolve("conf")).resolve("rmq-proxy.json"), json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "127.0.0.1:" + port;
    }

    private void awaitProxy(String endpoint) {
        cluster.await("a proxy listens at " + endpoint, 120, () -> {
            new RemotingClient(endpoint).close();
            return true;
        });
    }

    /** Where the separate proxy serves remoting clients, which take it for their name server. */
    public String remotingEndpoint() {
        return "127.0.0.1:" + separateRemotingPort;
    }

    public Broker slave() {
        Broker master = cluster.master();
        return cluster.brokers().stream()
                .filter(broker -> broker != master)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Replaces the applications with new ones on new topics, and waits until they send. The Java client gets the proxies of both
     * brokers, the master's first. The Node.js client cannot use a list, so it gets the slave's.
     */
    public List<Load> startApplications() {
        stopApplications();
        endpoints.values().forEach(this::awaitProxy);
        String ofSlave = endpoints.get(slave());
        startApplication(GrpcLibrary.JAVA, TopicType.NORMAL, "separate proxy", separateEndpoint);
        startApplication(
                GrpcLibrary.JAVA,
                TopicType.NORMAL,
                "proxies in both brokers",
                endpoints.get(cluster.master()) + ";" + ofSlave);
        startApplication(GrpcLibrary.NODE, TopicType.NORMAL, "separate proxy", separateEndpoint);
        startApplication(GrpcLibrary.NODE, TopicType.NORMAL, "proxy in the surviving broker", ofSlave);
        awaitMoreSends(40);
        return List.copyOf(applications);
    }

    /** Adds an application behind the separate proxy. */
    public Load startJavaApplication(TopicType type) {
        return startApplication(GrpcLibrary.JAVA, type, type + " topic", separateEndpoint);
    }

    private Load startApplication(GrpcLibrary library, TopicType type, String proxy, String endpoint) {
        String topic = "grpc-" + ++topics;
        administer("updateTopic", "-t " + topic + " -r 4 -w 4 -a +message.type=" + type);
        if (type != TopicType.NORMAL) {
            administer(
                    "updateSubGroup",
                    "-g " + topic + "-push -o true"
                            + (type == TopicType.LITE ? " --attributes +lite.bind.topic=" + topic : ""));
        }
        Path home = cluster.folder().resolve("home-" + topic);
        List<String> command = new ArrayList<>(library.command(home));
        command.addAll(List.of(endpoint, topic, SEND_PAUSE_MS, type.name()));
        Load application = new Load(
                library + ", " + proxy,
                ManagedProcess.start(topic, cluster.folder(), command, Map.of("HOME", home.toString())),
                type.consumers());
        applications.add(application);
        return application;
    }

    private void administer(String command, String options) {
        cluster.await(
                command,
                60,
                () -> admin.run(command, (options + " -c " + Broker.CLUSTER).split(" ")),
                output -> output.contains("success"));
    }

    public void switchOver() {
        OperatorCommand mqctl = new OperatorCommand(
                cluster.folder(), cluster.controllers().addresses().replace(';', ','));
        cluster.await(
                "a slave is eligible, and master",
                60,
                () -> mqctl.run("group", "switchover", cluster.groupName()),
                result -> result.exitCode() == 0);
        cluster.awaitAllInSync();
    }

    /** A message whose delivery was interrupted returns after its invisible time, which is a minute for a push consumer. */
    public void awaitReceived(Load application) {
        for (ConsumerKind consumer : application.history().consumers()) {
            List<String> acknowledged =
                    application.history().acknowledged().stream().map(Send::key).toList();
            cluster.await(
                    application + ": the " + consumer + " consumer has every acknowledged message",
                    150,
                    () -> {
                        Set<String> received = application
                                .history()
                                .seenBy(consumer)
                                .receivedAtMs()
                                .keySet();
                        return acknowledged.stream()
                                .filter(key -> !received.contains(key))
                                .toList();
                    },
                    List::isEmpty);
        }
    }

    /** Waits until each application has had this many more messages acknowledged. */
    public void awaitMoreSends(int count) {
        long nowMs = System.currentTimeMillis();
        for (Load application : applications) {
            cluster.await(
                    application + " sends",
                    120,
                    () -> application.history().sendsEndedSince(nowMs).stream()
                                    .filter(Send::isAcknowledged)
                                    .count()
                            >= count);
        }
    }

    public void stopApplications() {
        applications.forEach(Load::close);
        applications.clear();
    }

    @Override
    public void close() {
        stopApplications();
        if (separate != null) {
            separate.close();
        }
        admin.close();
        cluster.close();
    }
}
