package io.mqcontroller.it.controller;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Placement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** The controllers of one cluster: 1, 3 or 5 processes on this machine. */
public final class ControllerCluster implements AutoCloseable {
    /** Keys for tests that are not about timing: a busy machine then causes no election. */
    public static final Map<String, String> LONG_TIMEOUTS = Map.of("raftElectionTimeoutMs", "3000");

    private final List<ControllerNode> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, String> extraKeys = new TreeMap<>();
    private final LeaderConnection leaderConnection = new LeaderConnection(this::leader);
    private final ControllerKind kind;
    private final Placement placement;
    private final Path folder;
    private String jvmOptions;
    private String apacheVersion = Checkout.NEWEST_RELEASE;

    /** Of the next node that joins: the id of one that was removed is never taken again. */
    private int nextNumber;

    public ControllerCluster(ControllerKind kind, int size, Path folder, Map<String, String> extraKeys) {
        this(kind, size, Placement.LOCAL, folder, extraKeys);
    }

    public ControllerCluster(
            ControllerKind kind, int size, Placement placement, Path folder, Map<String, String> extraKeys) {
        this(kind, placement, folder);
        this.extraKeys.putAll(extraKeys);
        for (int i = 0; i < size; i++) {
            String id = "n" + i;
            nodes.add(new ControllerNode(kind, id, placement.hostOf(id), folder));
        }
    }

    private ControllerCluster(ControllerKind kind, Placement placement, Path folder) {
        this.kind = kind;
        this.placement = placement;
        this.folder = folder;
        jvmOptions = kind.isOurs()
                ? "-Xms64m -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
                : "-Xms64m -Xmx200m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";
    }

    /** Controllers of another kind under the same addresses, which know nothing yet. These must have ended. */
    public ControllerCluster replacedBy(ControllerKind other, Path otherFolder) {
        ControllerCluster successors = new ControllerCluster(other, placement, otherFolder);
        nodes.forEach(node -> successors.nodes.add(node.replacedBy(other, otherFolder)));
        return successors;
    }

    /** Other JVM options than those for small tests; for processes started from now on. */
    public ControllerCluster withJvmOptions(String options) {
        jvmOptions = options;
        return this;
    }

    /** The release of Apache's controllers, if they are Apache's; for processes started from now on. */
    public ControllerCluster withApacheVersion(String version) {
        apacheVersion = version;
        return this;
    }

    public ControllerKind kind() {
        return kind;
    }

    public List<ControllerNode> nodes() {
        return nodes;
    }

    /** Sets a key for all processes started from now on. */
    public void configure(String key, String value) {
        extraKeys.put(key, value);
    }

    /** A new node, started so that it waits to be added to the cluster; its configuration names those that are there. */
    public ControllerNode startJoining() {
        ControllerNode node = prepareJoining();
        start(node);
        return node;
    }

    /** The same, not yet started. */
    public ControllerNode prepareJoining() {
        nextNumber = Math.max(nextNumber, nodes.size());
        String id = "n" + nextNumber++;
        ControllerNode node = new ControllerNode(kind, id, placement.hostOf(id), folder)
                .withKey("controllerInitialClusterState", "existing");
        nodes.add(node);
        return node;
    }

    /** Writes the file with which it will start, and gives back where that is. */
    public Path writeConfiguration(ControllerNode node) {
        return node.writeConfiguration(nodes, extraKeys);
    }

    public void start(ControllerNode node) {
        node.start(apacheVersion, nodes, extraKeys, jvmOptions);
    }

    /** Starts whatever does not run. */
    public void startAll() {
        nodes.stream().filter(node -> !node.isRunning()).forEach(this::start);
    }

    public void killAll() {
        nodes.forEach(ControllerNode::close);
        leaderConnection.disconnect();
    }

    /** {@code host:port;host:port}, as brokers are given them. */
    public String addresses() {
        return nodes.stream().map(ControllerNode::address).collect(Collectors.joining(";"));
    }

    /** The name servers in the processes of the controllers, {@code host:port;host:port}. */
    public String nameServers() {
        return nodes.stream().map(node -> node.host().at(node.nameServerPort())).collect(Collectors.joining(";"));
    }

    /** The node that says it leads; nothing when none or more than one does. */
    public Optional<ControllerNode> leader() {
        List<ControllerNode> leading =
                nodes.stream().filter(ControllerNode::saysItLeads).toList();
        return leading.size() == 1 ? Optional.of(leading.get(0)) : Optional.empty();
    }

    public ControllerNode awaitLeader() {
        return Awaitility.await("a controller leads")
                .atMost(Patience.of(60))
                .pollInterval(Duration.ofMillis(100))
                .until(this::leader, Optional::isPresent)
                .orElseThrow();
    }

    /** The first controller but this one. */
    public ControllerNode followerOf(ControllerNode leader) {
        return nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
    }

    /** All nodes that should run are ready. */
    public boolean isReady() {
        return nodes.stream().filter(ControllerNode::isRunning).allMatch(ControllerNode::isReady);
    }

    /** A group as the leader shows it; nothing when there is no leader that knows it. */
    public Optional<GroupView> group(String name) {
        return leaderConnection.group(name);
    }

    /** A connection to the leader of now. */
    public ControllerClient connectToLeader() throws IOException {
        return awaitLeader().connect();
    }

    /** What the nodes say about themselves, and the ends of their logs. */
    public String describe() {
        StringBuilder text = new StringBuilder();
        for (ControllerNode node : nodes) {
            text.append("-- ").append(node.id()).append(' ').append(node.address());
            text.append(node.isRunning() ? " running " : " down ");
            text.append(
                    node.metadata().map(answer -> answer.fields().toString()).orElse("no answer"));
            text.append('\n');
            if (node.process() != null) {
                text.append(node.process().tail(25)).append('\n');
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        killAll();
    }
}
