package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Disks;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fault.WallClocks;
import io.mqcontroller.it.history.History.WrongClock;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Placement;
import io.mqcontroller.it.process.Product;
import io.mqcontroller.it.scenario.campaigns.GroupPlan.ReplicaPlan;
import io.mqcontroller.it.scenario.campaigns.IncidentKind.Lane;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The processes of one run, each on a host and a disk of its own, and the words in which incidents speak of them. */
final class CampaignCluster implements AutoCloseable {
    private static final int DELAY_MS = 150;
    private static final int JITTER_MS = 140;

    private final Network network = Network.open();
    private final Disks disks = new Disks();
    private final WallClocks clocks = new WallClocks();
    private final List<WrongClock> wrongClocks = new CopyOnWriteArrayList<>();
    private final Plan plan;
    private final Placement placement;
    private final List<TestCluster> groups = new ArrayList<>();
    private final TestCluster servers;
    private final List<ControllerNode> firstControllers;
    private final Optional<Closing> closing;
    /** Where a run begins that upgrades everything in the end. */
    private final Optional<Product> oldRelease =
            Optional.ofNullable(System.getProperty("campaign.from")).map(folder -> new Product(Path.of(folder)));

    /** Prepares everything; nothing is started yet. */
    CampaignCluster(Plan plan) {
        this.plan = plan;
        placement = plan.strikes(Lane.CLOCKS) ? clocks.on(network.hostForEach()) : network.hostForEach();
        TestCluster.Builder builder = TestCluster.of("campaign")
                .controllers(plan.controllers())
                .brokers(0)
                .placement(placement);
        closing = plan.closed() ? Optional.of(Closing.prepare(builder)) : Optional.empty();
        servers = builder.prepare();
        firstControllers = List.copyOf(controllers().nodes());
        firstControllers.forEach(node -> disks.mountAt(node.storePath()));
        closing.ifPresent(files -> files.encrypt(controllers()));
        oldRelease.ifPresent(old -> controllers().nodes().forEach(node -> node.use(old)));
        for (GroupPlan group : plan.groups()) {
            TestCluster prepared = prepare(group);
            groups.add(prepared);
            prepared.brokers().forEach(broker -> disks.mountAt(broker.store()));
        }
    }

    /** Starts everything; returns when each group is whole. */
    void start() {
        servers.heal();
        for (int i = 0; i < plan.groups().size(); i++) {
            GroupPlan group = plan.groups().get(i);
            if (group.wasPair()) {
                PlainPair.leave(groups.get(i));
            }
            if (group.slaveFirst()) {
                PlainPair.startSlave(groups.get(i));
            }
        }
        heal();
    }

    private TestCluster prepare(GroupPlan group) {
        TestCluster.Builder builder = TestCluster.of(group.name());
        if (group.defaults()) {
            builder.defaults();
        } else {
            writeKeys(group, builder);
        }
        builder.group(group.name()).brokers(group.replicas().size()).placement(placement);
        if (group.wasPair()) {
            // The pair brings its own stores, and any other replica is new.
            builder.emptyStores();
        }
        closing.ifPresent(files -> files.closeBrokers(builder));
        TestCluster prepared = builder.beside(servers);
        for (int i = 0; i < group.replicas().size(); i++) {
            ReplicaPlan replica = group.replicas().get(i);
            Broker broker = prepared.brokers().get(i);
            broker.useRelease(replica.release());
            broker.use(replica.agent() ? BrokerKind.WITH_AGENT : BrokerKind.UNMODIFIED);
            oldRelease.ifPresent(broker::use);
        }
        return prepared;
    }

    /** The same keys hold for the agent, an older one and an unmodified broker, whose defaults differ. */
    private void writeKeys(GroupPlan group, TestCluster.Builder builder) {
        builder.brokerKey("timerWheelEnable", "true")
                .brokerKey("defaultMessageRequestMode", "POP")
                .brokerKey("allAckInSyncStateSet", Boolean.toString(group.allAck()))
                .brokerKey("flushDiskType", group.syncFlush() ? "SYNC_FLUSH" : "ASYNC_FLUSH")
                .brokerKey("minInSyncReplicas", "1")
                .brokerKey("failUnconfirmedSends", "false")
                .brokerKey("haMaxTimeSlaveNotCatchup", Integer.toString(group.outOfSyncMs()))
                // Else a full disk expires all but the newest file of the log.
                .brokerKey("cleanFileForciblyEnable", "false");
        if (!group.losesNothing()) {
            // Its timer stays empty, and RocketMQ would compare 38 MB each second: a third of a broker's CPU.
            builder.brokerKey("timerFlushIntervalMs", "30000");
            // Else messages that must not be lost come here when their own groups have no master.
            builder.brokerKey("autoCreateTopicEnable", "false");
        }
        if (!group.defaultIntervals()) {
            ShortTimers.TRANSACTIONS.forEach(builder::brokerKey);
        }
        if (group.quickHeartbeats()) {
            builder.brokerKey("haSendHeartbeatInterval", "20");
        }
        if (group.tiered()) {
            builder.brokerKey("messageStorePlugIn", "org.apache.rocketmq.tieredstore.TieredMessageStore")
                    .brokerKey(
                            "tieredBackendServiceProvider", "org.apache.rocketmq.tieredstore.provider.PosixFileSegment")
                    .brokerKey(
                            "tieredStoreFilePath",
                            servers.folder().resolve("tier-" + group.name()).toString());
        }
    }

    /** The end of an upgrade: one after the other, brokers first. */
    void upgrade() {
        if (oldRelease.isPresent()) {
            for (TestCluster group : groups) {
                for (Broker broker : group.brokers()) {
                    heal();
                    restartAs(newRelease(), broker);
                }
            }
            controllers().nodes().forEach(node -> restartAs(newRelease(), node));
        }
    }

    boolean beginsWithOldRelease() {
        return oldRelease.isPresent();
    }

    Product newRelease() {
        return Product.underTest();
    }

    Product oldRelease() {
        return oldRelease.orElseThrow(() -> new IllegalStateException("no older release was given"));
    }

    void restartAs(Product release, ControllerNode node) {
        oldRelease();
        node.process().terminate(60);
        node.use(release);
        controllers().start(node);
        servers.await(node.id() + " is ready", 60, node::isReady);
    }

    void restartAs(Product release, Broker broker) {
        oldRelease();
        broker.process().terminate(60);
        broker.use(release);
        broker.start();
    }

    /** Fails unless each controller knows a leader and has mended its store, after a short while. */
    void awaitControllersWhole() {
        servers.await("the controllers are ready", 4, controllers()::isReady);
    }

    /**
     * As after the loss of a machine: a new controller takes the place of one, which never comes back. A command that fails may have
     * taken effect, so neither is switched off before the controllers have said who is a member.
     */
    void replace(ControllerNode old) {
        if (isLastForUnmodifiedBrokers(old)) {
            throw new IllegalStateException("a broker would know no controller any more");
        }
        ControllerNode fresh = controllers().prepareJoining();
        disks.mountAt(fresh.storePath());
        controllers().start(fresh);
        servers.await(fresh.id() + " has replaced " + old.id(), 300, () -> tryToReplace(old, fresh));
        retire(old);
    }

    /** They know only the controllers that their files named when they started; so, for long, did the first release's agents. */
    private boolean isLastForUnmodifiedBrokers(ControllerNode node) {
        return controllers().nodes().stream()
                        .filter(firstControllers::contains)
                        .toList()
                        .equals(List.of(node))
                && (beginsWithOldRelease() || !plan.groups().stream().allMatch(GroupPlan::allHaveAgents));
    }

    private boolean tryToReplace(ControllerNode old, ControllerNode fresh) {
        try {
            mqctl("node", "add", fresh.id(), "--address", fresh.address(), "--wait", "30s");
            OperatorCommand.Result replaced = mqctl("node", "replace", old.id(), fresh.id(), "--yes", "--wait", "30s");
            return replaced.exitCode() == 0 || isNoMember(old);
        } catch (IllegalStateException tookTooLong) {
            return false;
        }
    }

    private boolean isNoMember(ControllerNode node) {
        OperatorCommand.Result members = mqctl("node", "list");
        return members.exitCode() == 0 && members.output().lines().noneMatch(row -> row.startsWith(node.id() + " "));
    }

    /** The files of controllers and brokers name the members from their next starts on, as the operator has corrected them. */
    private void retire(ControllerNode node) {
        node.close();
        controllers().nodes().remove(node);
        controllers().nodes().forEach(controllers()::writeConfiguration);
        groups.forEach(group -> group.brokers()
                .forEach(broker ->
                        broker.configure("controllerAddr", controllers().addresses())));
    }

    /** Sets the wall clock of a host so far from true time; the result sets it right. */
    Runnable setClock(Host host, Duration offset) {
        long fromMs = System.currentTimeMillis();
        clocks.set(host, offset);
        return () -> {
            clocks.set(host, Duration.ZERO);
            if (!controllerHosts().contains(host)) {
                wrongClocks.add(new WrongClock(fromMs, System.currentTimeMillis(), offset));
            }
        };
    }

    /** When the clocks of brokers were wrong. */
    List<WrongClock> wrongClocks() {
        return wrongClocks;
    }

    /**
     * Changes a key of the running brokers of the first group that the reference application uses, as an operator does. The result sets
     * RocketMQ's default again, as a restart does.
     */
    Runnable setKey(String key, int value, int usual) {
        int group = IntStream.range(0, groups.size())
                .filter(number -> plan.groups().get(number).losesNothing() && !beginsWithOldRelease())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no group promises to deliver under it"));
        // Also a request without a response may take effect.
        List<Broker> asked = brokers(group).stream().filter(Broker::isRunning).toList();
        asked.forEach(broker -> tryToSet(broker, key, value));
        return () -> asked.forEach(broker ->
                servers.await(key + " is set back", 180, () -> !broker.isRunning() || tryToSet(broker, key, usual)));
    }

    private boolean tryToSet(Broker broker, String key, int value) {
        try {
            return new AdminTool(Checkout.NEWEST_RELEASE, folder(), nameServer())
                    .run("updateBrokerConfig", "-b", broker.address(), "-k", key, "-v", Integer.toString(value))
                    .contains("success");
        } catch (AssertionError | IllegalStateException unreachable) {
            return false;
        }
    }

    /** Delays the packets of a host; the result ends that. */
    Runnable delay(Host host) {
        return network.delay(host, DELAY_MS, JITTER_MS)::close;
    }

    void renewCertificates() {
        closing.orElseThrow(() -> new IllegalStateException("there are none")).renew(controllers());
    }

    /** Starts whatever does not run and waits until every group is whole. */
    void heal() {
        controllers().startAll();
        groups.forEach(group ->
                group.brokers().stream().filter(broker -> !broker.isRunning()).forEach(Broker::start));
        groups.forEach(TestCluster::heal);
    }

    Network network() {
        return network;
    }

    Disks disks() {
        return disks;
    }

    ControllerCluster controllers() {
        return servers.controllers();
    }

    List<TestCluster> groups() {
        return groups;
    }

    String nameServer() {
        return servers.nameServer().address();
    }

    /** For whatever belongs to no group. */
    Path folder() {
        return servers.folder();
    }

    /** The leader, or any controller when none leads. */
    ControllerNode leader() {
        return controllers().leader().orElse(controllers().nodes().get(0));
    }

    ControllerNode follower() {
        ControllerNode leader = leader();
        return controllers().followerOf(leader);
    }

    List<Host> controllerHosts() {
        return controllers().nodes().stream().map(ControllerNode::host).toList();
    }

    List<Host> otherControllerHosts(ControllerNode node) {
        return controllerHosts().stream().filter(host -> host != node.host()).toList();
    }

    String groupName(int group) {
        return groups.get(group).groupName();
    }

    List<Broker> brokers(int group) {
        return groups.get(group).brokers();
    }

    List<Broker> otherBrokers(int group, Broker broker) {
        return brokers(group).stream().filter(other -> other != broker).toList();
    }

    /** The master, or any broker when the group has none. */
    Broker master(int group) {
        return groups.get(group).findMaster().orElse(brokers(group).get(0));
    }

    Broker slave(int group) {
        return otherBrokers(group, master(group)).get(0);
    }

    /**
     * Whether a group has all that it acknowledged without a broker that was killed: an operator empties no other one. Until the
     * controllers have missed it they may still elect it.
     */
    boolean doesWithout(int group, Broker killed) {
        Predicate<GroupView> missed = view -> killed.id().stream().noneMatch(view.alive()::contains);
        try {
            GroupView view = groups.get(group).awaitGroup("it is missed", 10, missed);
            return view.alive().stream().anyMatch(view::isMaster);
        } catch (AssertionError noLeader) {
            return false;
        }
    }

    /** Whether all brokers of a group are in its SyncStateSet, now or in a moment. */
    boolean isWhole(int group) {
        try {
            groups.get(group).awaitAllInSync(2);
            return true;
        } catch (AssertionError notYet) {
            return false;
        }
    }

    /** Whether a group promises to lose nothing, and its master may have the only copy of a message. */
    boolean dependsOnDiskOfMaster(int group) {
        return plan.groups().get(group).allAck()
                && groups.get(group).group().map(view -> view.inSync().size()).orElse(1) < 2;
    }

    /** The same, and that copy may not be synced. */
    boolean dependsOnPowerOfMaster(int group) {
        return !plan.groups().get(group).syncFlush() && dependsOnDiskOfMaster(group);
    }

    /**
     * Whether a group has a broker without the agent. It confirms what a full or failed disk has torn, and cuts its log there at its next
     * start, after which it may never copy again.
     */
    boolean keepsTornMessages(int group) {
        return !plan.groups().get(group).allHaveAgents();
    }

    boolean survivesAnyPowerCut(int group) {
        GroupPlan promised = plan.groups().get(group);
        return promised.losesNothing() && promised.syncFlush();
    }

    /** Runs an mqctl command; fails with the words of the refusal. */
    void operate(String... arguments) {
        OperatorCommand.Result result = mqctl(arguments);
        if (result.exitCode() != 0) {
            throw new IllegalStateException(
                    result.errors().lines().findFirst().orElse("exit code " + result.exitCode()));
        }
    }

    /** As an operator on a controller's machine. */
    OperatorCommand.Result mqctl(String... arguments) {
        String id = controllers().nodes().get(0).id();
        List<String> words = new ArrayList<>(
                List.of("-c", folder().resolve("controllers/" + id + ".conf").toString()));
        words.addAll(List.of(arguments));
        return new OperatorCommand(folder(), controllers().addresses().replace(';', ','))
                .run(words.toArray(new String[0]));
    }

    String describe() {
        StringBuilder text = new StringBuilder(controllers().describe());
        groups.forEach(group -> text.append(group.group()).append('\n'));
        return text.toString();
    }

    /** The logs of all processes, which go with their folders otherwise. */
    Map<String, Path> folders() {
        Map<String, Path> folders = new TreeMap<>(Map.of("servers", folder()));
        groups.forEach(group -> folders.put(group.groupName(), group.folder()));
        return folders;
    }

    @Override
    public void close() {
        groups.forEach(group -> group.brokers().forEach(Broker::close));
        controllers().close();
        disks.close();
        groups.forEach(TestCluster::close);
        servers.close();
        closing.ifPresent(Closing::close);
        clocks.close();
        network.close();
    }
}
