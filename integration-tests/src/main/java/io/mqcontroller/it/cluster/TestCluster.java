package io.mqcontroller.it.cluster;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.aged.Trait;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.broker.CommitLog;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Placement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Controllers, a name server and the brokers of one group, in a temporary folder that goes with them. Further groups can be started
 * {@linkplain Builder#beside beside} it.
 */
public final class TestCluster implements AutoCloseable {
    /** The group of the brokers, where no other name is given. */
    public static final String GROUP = "broker-a";

    public static final String LONG_HEARTBEAT_TIMEOUT_MS = "15000";

    public static final String TRUSTED_HOSTS = "trustedHosts";

    private final Builder builder;
    private final Path folder;
    private final ControllerCluster controllers;
    private final NameServer nameServer;
    private final boolean ownsServers;
    private final List<Broker> brokers = new ArrayList<>();
    private final List<NameServer> addedNameServers = new ArrayList<>();

    private TestCluster(Builder builder, TestCluster other) {
        this.builder = builder;
        ownsServers = false;
        folder = Folders.temporary(builder.name);
        controllers = other.controllers;
        nameServer = other.nameServer;
        addBrokers();
    }

    private TestCluster(Builder builder) {
        this.builder = builder;
        ownsServers = true;
        folder = Folders.temporary(builder.name);
        controllers = new ControllerCluster(
                        builder.kind,
                        builder.controllers,
                        builder.placement,
                        folder.resolve("controllers"),
                        builder.controllerKeys)
                .withApacheVersion(builder.version);
        if (builder.trustsHub
                && builder.kind.isOurs()
                && !controllers.nodes().stream().allMatch(node -> node.host().isLoopback())) {
            controllers.configure(
                    TRUSTED_HOSTS, builder.controllerKeys.getOrDefault(TRUSTED_HOSTS, Host.HUB.address()));
        }
        nameServer = builder.kind == ControllerKind.OURS_IN_NAME_SERVER
                ? new NameServer(controllers)
                : new NameServer(
                        builder.version,
                        builder.placement.hostOf("namesrv"),
                        folder,
                        builder.launcherJvms ? NameServer.LAUNCHER_JVM : NameServer.SMALL_JVM);
        if (builder.launcherJvms) {
            controllers.withJvmOptions(builder.kind.isOurs() ? "" : NameServer.LAUNCHER_JVM);
        }
        addBrokers();
    }

    private void addBrokers() {
        Optional<AgedStore> past =
                builder.past.apply(AgedStore.small(Broker.LOG_FILE_BYTES, System.currentTimeMillis()));
        for (int i = 1; i <= builder.brokers; i++) {
            Broker broker = add(builder.keysOfOne.getOrDefault(i, Map.of()));
            broker.use(i <= builder.agents ? BrokerKind.WITH_AGENT : BrokerKind.UNMODIFIED);
            // RocketMQ's controller begins with epoch 1, whatever the log holds.
            past.map(aged -> builder.kind.isOurs() ? aged : aged.without(Trait.MANY_EPOCHS))
                    .ifPresent(broker::beginWith);
        }
    }

    /** Names the settings on which a broker's own keys build. */
    private enum Base {
        QUICK_TESTS,
        DEFAULTS,
        RECOMMENDED
    }

    /** What a cluster is made of; everything has a default. */
    public static final class Builder {
        private final String name;
        private String group = GROUP;
        private ControllerKind kind = ControllerKind.underTest();
        private int controllers = 3;
        private String version = System.getProperty("it.release", Checkout.NEWEST_RELEASE);
        private int brokers = 2;
        private int agents = 0;
        private Base base = Base.QUICK_TESTS;
        private boolean launcherJvms;
        private boolean trustsHub = true;
        private Optional<String> brokerJvm = Optional.empty();
        private Placement placement = Placement.LOCAL;
        private Function<AgedStore, Optional<AgedStore>> past = Optional::of;
        private final Map<String, String> controllerKeys = new TreeMap<>();
        private final Map<String, String> brokerKeys = new TreeMap<>();
        private final Map<Integer, Map<String, String>> keysOfOne = new TreeMap<>();

        private Builder(String name) {
            this.name = name;
        }

        public Builder kind(ControllerKind value) {
            kind = value;
            return this;
        }

        public Builder controllers(int count) {
            controllers = count;
            return this;
        }

        /** Release of the name server, the brokers, and the controllers if they are Apache's; without it {@code -Dit.release}. */
        public Builder version(String value) {
            version = value;
            return this;
        }

        public Builder brokers(int count) {
            brokers = count;
            return this;
        }

        /** How many of the brokers have the agent; the first ones. */
        public Builder agents(int count) {
            agents = count;
            return this;
        }

        /** Three replicas with the agent and {@code conf/broker-safe.conf}, without the keys that make other tests quick. */
        public Builder recommended() {
            base = Base.RECOMMENDED;
            return brokers(3).agents(3);
        }

        /** The same with {@code conf/broker.conf}, which has only names and addresses. */
        public Builder defaults() {
            base = Base.DEFAULTS;
            return brokers(3).agents(3);
        }

        /** The master acknowledges what only its own memory holds. */
        public Builder asynchronous() {
            brokerKeys.putAll(Broker.ASYNCHRONOUS);
            return this;
        }

        /** Writes the agent's defaults of RocketMQ's keys out, for unmodified brokers and older agents. */
        public Builder explicitDurability(int minInSyncReplicas) {
            return brokerKey("allAckInSyncStateSet", "true")
                    .brokerKey("flushDiskType", "SYNC_FLUSH")
                    .brokerKey("cleanFileForciblyEnable", "false")
                    .brokerKey("minInSyncReplicas", Integer.toString(minInSyncReplicas));
        }

        /** Runs the servers with the launchers' JVM options, instead of small heaps without the optimizing compiler. */
        public Builder launcherJvms() {
            launcherJvms = true;
            return this;
        }

        /** Replaces the brokers' JVM options. */
        public Builder brokerJvm(String options) {
            brokerJvm = Optional.of(options);
            return this;
        }

        /** For tests that are not about timing: a process that a busy machine stalls for seconds keeps its role. */
        public Builder longTimeouts() {
            controllerKeys.putAll(ControllerCluster.LONG_TIMEOUTS);
            return controllerKey("brokerConnectionLossGraceMs", "1000")
                    .brokerKey("controllerHeartBeatTimeoutMills", LONG_HEARTBEAT_TIMEOUT_MS)
                    .brokerKey("haStragglerMillis", LONG_HEARTBEAT_TIMEOUT_MS);
        }

        /** Changes the store with which the first brokers begin: a small one with all traits of age. */
        public Builder stores(UnaryOperator<AgedStore> change) {
            past = usual -> Optional.of(change.apply(usual));
            return this;
        }

        /** For a group's first day. */
        public Builder emptyStores() {
            past = usual -> Optional.empty();
            return this;
        }

        /** Where its processes run. Controllers on hosts of a network trust the hub, as the operator's workstation. */
        public Builder placement(Placement value) {
            placement = value;
            return this;
        }

        /** Leaves {@code trustedHosts} unset, so that the test itself runs on a foreign machine. */
        public Builder untrustedHub() {
            trustsHub = false;
            return this;
        }

        public Builder controllerKey(String key, String value) {
            controllerKeys.put(key, value);
            return this;
        }

        public Builder brokerKey(String key, String value) {
            brokerKeys.put(key, value);
            return this;
        }

        /** A key that one broker has for itself; the first is number 1. */
        public Builder brokerKey(int broker, String key, String value) {
            keysOfOne.computeIfAbsent(broker, none -> new TreeMap<>()).put(key, value);
            return this;
        }

        /** The name of the group. */
        public Builder group(String value) {
            group = value;
            return this;
        }

        /** Starts everything; returns when one broker is master and all are in the SyncStateSet. */
        public TestCluster start() {
            TestCluster cluster = prepare();
            try {
                cluster.heal();
                return cluster;
            } catch (Throwable e) {
                cluster.close();
                throw e;
            }
        }

        /** Everything but its start, which is {@link #heal}. */
        public TestCluster prepare() {
            return new TestCluster(this);
        }

        /** A further group with the controllers and the name server of another cluster, whose end is theirs; not started. */
        public TestCluster beside(TestCluster other) {
            return new TestCluster(this, other);
        }
    }

    public static Builder of(String name) {
        return new Builder(name);
    }

    public Path folder() {
        return folder;
    }

    /** The name of the group. */
    public String groupName() {
        return builder.group;
    }

    public ControllerCluster controllers() {
        return controllers;
    }

    public NameServer nameServer() {
        return nameServer;
    }

    /** The addresses of all name servers, separated by semicolons. */
    public String nameServers() {
        return Stream.concat(addedNameServers.stream(), Stream.of(nameServer))
                .map(NameServer::address)
                .collect(Collectors.joining(";"));
    }

    /** Starts a further name server, which the brokers know from their next start on. */
    public NameServer addNameServer(Host host) {
        NameServer added = new NameServer(
                builder.version,
                host,
                folder.resolve("namesrv-" + (addedNameServers.size() + 2)),
                builder.launcherJvms ? NameServer.LAUNCHER_JVM : NameServer.SMALL_JVM);
        addedNameServers.add(added);
        brokers.forEach(broker -> broker.configure("namesrvAddr", nameServers()));
        return added;
    }

    public List<Broker> brokers() {
        return brokers;
    }

    /** One more replica of the group, empty and not started, with these keys more than the others have. */
    public Broker add(Map<String, String> moreKeys) {
        Map<String, String> keys = new TreeMap<>();
        // How often an unmodified master looks whether a slave has caught up, 5 s by default: tests wait for that again
        // and again.
        if (builder.base == Base.QUICK_TESTS) {
            keys.put("checkSyncStateSetPeriod", "1000");
        }
        keys.putAll(builder.brokerKeys);
        keys.put("brokerName", builder.group);
        keys.put("controllerAddr", controllers.addresses());
        keys.put("namesrvAddr", nameServer.address());
        keys.putAll(moreKeys);
        // Hosts have these names, too.
        String name = (ownsServers ? "broker" : builder.group) + "-" + (brokers.size() + 1);
        Host host = builder.placement.hostOf(name);
        Broker broker = switch (builder.base) {
            case QUICK_TESTS -> new Broker(builder.version, host, name, folder, keys);
            case DEFAULTS -> Broker.withDefaults(builder.version, host, name, folder, keys);
            case RECOMMENDED -> Broker.recommended(builder.version, host, name, folder, keys);
        };
        if (builder.launcherJvms) {
            broker.useJvmOptions(brokers.size() < builder.agents ? "" : Broker.LAUNCHER_JVM);
        }
        builder.brokerJvm.ifPresent(broker::useJvmOptions);
        brokers.add(broker);
        return broker;
    }

    /** The group as the leader shows it. */
    public Optional<GroupView> group() {
        return controllers.group(builder.group);
    }

    public Broker broker(long id) {
        return find(id).orElseThrow(() -> new AssertionError("no broker with id " + id + "\n" + describe()));
    }

    private Optional<Broker> find(long id) {
        return brokers.stream()
                .filter(broker -> broker.id().isPresent() && broker.id().getAsLong() == id)
                .findFirst();
    }

    /** The broker that is recorded as master, if there is one now. */
    public Optional<Broker> findMaster() {
        return group().flatMap(
                        view -> view.master().isPresent() ? find(view.master().getAsLong()) : Optional.empty());
    }

    /** The broker that is recorded as master. */
    public Broker master() {
        return broker(group().orElseThrow(() -> new AssertionError("group unknown\n" + describe()))
                .master()
                .orElseThrow(() -> new AssertionError("no master\n" + describe())));
    }

    /** Starts whatever does not run and waits until all is well. */
    public void heal() {
        controllers.startAll();
        await("the controllers are ready", 60, controllers::isReady);
        await("the name server is ready", 60, nameServer::isReady);
        if (!brokers.isEmpty()) {
            brokers.stream().filter(broker -> !broker.isRunning()).forEach(Broker::start);
            awaitAllInSync();
        }
    }

    /** One master, every broker alive and in the SyncStateSet. */
    public GroupView awaitAllInSync() {
        return awaitAllInSync(120);
    }

    public GroupView awaitAllInSync(long withinSeconds) {
        return awaitGroup("every replica is alive and in the SyncStateSet", withinSeconds, view -> {
            SortedSet<Long> ids = new TreeSet<>();
            brokers.forEach(broker -> broker.id().ifPresent(ids::add));
            return ids.size() == brokers.size()
                    && view.master().isPresent()
                    && view.inSync().equals(ids)
                    && view.alive().equals(ids);
        });
    }

    /** Waits until the group is as described. */
    public GroupView awaitGroup(String what, long withinSeconds, Predicate<GroupView> condition) {
        return await(
                        what,
                        withinSeconds,
                        this::group,
                        view -> view.filter(condition).isPresent())
                .orElseThrow();
    }

    /** Waits; when the time is over the error shows the state of all. */
    public void await(String what, long withinSeconds, Callable<Boolean> condition) {
        await(what, withinSeconds, condition, Boolean::booleanValue);
    }

    /** Waits for a value, asking again after an {@link IOException}; when the time is over the error shows the state of all. */
    public <T> T await(String what, long withinSeconds, Callable<T> value, Predicate<T> condition) {
        try {
            return Awaitility.await(what)
                    .atMost(Patience.of(withinSeconds))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(50))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(value, condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "not within " + Patience.of(withinSeconds).toSeconds() + " s: " + what + "\n" + e.getMessage()
                            + "\n" + describe(),
                    e);
        }
    }

    /** Waits until a slave holds all that its master holds now, and fails if that differs; where the master's log ends. */
    public long awaitSameLog(Broker slave, Broker master, long withinSeconds) {
        CommitLog copy = slave.commitLog();
        long end = master.commitLog().end();
        await("the slave has all of its master's " + end + " bytes", withinSeconds, () -> copy.end() >= end);
        long difference = copy.firstDifference(master.commitLog(), end);
        if (difference != end) {
            throw new AssertionError("the log of " + slave.address() + " differs from that of its master "
                    + master.address() + " from " + difference + " on; that ends at " + end);
        }
        return end;
    }

    /** The group, every controller and every broker. */
    public String describe() {
        StringBuilder text = new StringBuilder("== state of " + folder + "\n" + group() + "\n");
        text.append(controllers.describe());
        brokers.forEach(broker -> text.append(broker.describe()));
        return text.toString();
    }

    @Override
    public void close() {
        brokers.forEach(Broker::close);
        addedNameServers.forEach(NameServer::close);
        if (ownsServers) {
            controllers.close();
            nameServer.close();
        }
        Folders.delete(folder);
    }
}
