package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.benchmark.usage.UsageMeter;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Runs the brokers of one side, and a client each for their producer and their consumer. */
final class Group implements AutoCloseable {
    static final int PATIENCE_SECONDS = 120;

    /** Both sides have the default heap of {@code bin/mqbroker}, which adds the agent's other options. */
    private static final String HEAP = "-Xms1g -Xmx1g";

    /** The options of RocketMQ's {@code runbroker.sh}, without its heap and its log of collections. */
    private static final String ROCKETMQ_JVM = HEAP
            + " -XX:+UseG1GC -XX:G1HeapRegionSize=16m -XX:G1ReservePercent=25 -XX:InitiatingHeapOccupancyPercent=30"
            + " -XX:SoftRefLRUPolicyMSPerMB=0 -XX:-OmitStackTraceInFastThrow -XX:+AlwaysPreTouch -XX:-UseLargePages";

    private final Row.Stage stage;
    private final Side side;
    private final Options options;
    private final TestCluster cluster;
    private final Optional<ReferenceCluster> secured;
    private final Client sends;
    private final Client pulls;
    private final List<Broker> replicas = new CopyOnWriteArrayList<>();
    private Broker master;

    Group(TestCluster servers, Row.Stage stage, Side side, Options options) {
        this.stage = stage;
        this.side = side;
        this.options = options;
        String name = side + "-" + stage.name().toLowerCase(Locale.ROOT);
        TestCluster.Builder settings = stage.isRecommended()
                ? TestCluster.of(name).recommended().explicitDurability(2)
                : TestCluster.of(name)
                        .explicitDurability(1)
                        .brokerKey("flushDiskType", stage == Row.Stage.SYNC_FLUSH ? "SYNC_FLUSH" : "ASYNC_FLUSH");
        if (stage == Row.Stage.MANY_QUEUES) {
            // Read-ahead in so many files of the default size would fill the memory.
            settings.brokerKey("mappedFileSizeConsumeQueue", "20480");
        }
        if (side == Side.ASYNCHRONOUS) {
            settings.asynchronous();
        }
        settings.group(name)
                .emptyStores()
                .version(options.release)
                // RocketMQ's defaults, which the tests lower.
                .brokerKey("transactionMetricFlushInterval", "10000")
                .brokerKey("mappedFileSizeCommitLog", Integer.toString(1 << 30));
        if (stage.hasTls()) {
            // The one broker is only the template for the certificate and the credentials.
            secured = Optional.of(ReferenceCluster.startSecured(
                    settings.controllers(1).brokers(1),
                    own -> own.servers().controllers().startAll()));
            cluster = secured.get().servers();
        } else {
            secured = Optional.empty();
            // With the wheel, each poll of a broker's progress scans it, and that would count as the messages' CPU.
            cluster = settings.brokers(0).brokerKey("timerWheelEnable", "false").beside(servers);
        }
        Access access = secured.map(Access::of).orElse(Access.OPEN);
        sends = new Client(options.header, access);
        pulls = new Client(options.header, access);
    }

    Side side() {
        return side;
    }

    /** The master as of the last {@link #awaitInSync}. */
    Broker master() {
        return master;
    }

    Client sends() {
        return sends;
    }

    Client pulls() {
        return pulls;
    }

    BrokerAdmin admin(Broker broker) {
        return sends.admin(broker.address());
    }

    List<Broker> slaves() {
        return replicas.stream().filter(broker -> broker != master).toList();
    }

    /** Starts an empty replica, and does not wait for it. */
    synchronized Broker add() {
        Broker broker = cluster.add(options.configuration);
        String name = cluster.groupName() + "-" + cluster.brokers().size();
        broker.use(side == Side.UNMODIFIED ? BrokerKind.UNMODIFIED : BrokerKind.WITH_AGENT);
        if (side == Side.BESIDE) {
            broker.use(new Product(options.beside));
        }
        broker.useJvmOptions(side == Side.UNMODIFIED ? ROCKETMQ_JVM : HEAP);
        secured.ifPresent(own -> own.secure(broker));
        if (stage == Row.Stage.TLS) {
            broker.configure("authenticationEnabled", "false");
            broker.configure("authorizationEnabled", "false");
        }
        if (side == Side.PLAINTEXT) {
            broker.configure("replicationTls", "off");
        }
        options.jvmOptions.forEach(option -> broker.addJvmOption(option.replace("{name}", name)));
        broker.start();
        replicas.add(broker);
        Report.progress(name + " starts at " + broker.address() + " with pid "
                + broker.process().pid());
        return broker;
    }

    /** Adds empty replicas or removes the newest slaves, and does not wait for the SyncStateSet. */
    void resize(int count) {
        while (replicas.size() < count) {
            add();
        }
        while (replicas.size() > count) {
            remove(slaves().get(slaves().size() - 1));
        }
    }

    void remove(Broker broker) {
        replicas.remove(broker);
        List<ProcessHandle> processes = broker.processes();
        if (!options.jvmOptions.isEmpty()) {
            broker.process().askToEnd();
            broker.process().awaitsExit(3);
        }
        processes.forEach(ProcessHandle::destroyForcibly);
        broker.process().awaitExit(PATIENCE_SECONDS);
        Folders.delete(broker.store());
    }

    void configure(String key, String value) throws IOException {
        for (Broker broker : replicas) {
            admin(broker).configure(key, value);
        }
    }

    GroupView view() {
        return cluster.awaitGroup("the controller knows the group", PATIENCE_SECONDS, view -> true);
    }

    GroupView awaitInSync() {
        GroupView full = cluster.awaitGroup(
                "exactly the running replicas are in the SyncStateSet",
                PATIENCE_SECONDS,
                view -> view.master().isPresent()
                        && view.inSync()
                                .equals(replicas.stream()
                                        .map(broker -> broker.id().orElse(-1))
                                        .collect(Collectors.toSet())));
        Broker elected = cluster.broker(full.master().getAsLong());
        if (elected != master) {
            master = elected;
            Report.progress(master.process().name() + " is master");
        }
        return full;
    }

    /** Counts the evictions since a view with a full SyncStateSet. Each raises the set's epoch, and so does the readmission. */
    int evictionsSince(GroupView full) {
        return (view().setEpoch() - full.setEpoch() + 1) / 2;
    }

    /** Waits until every replica has stored and dispatched all that the master has. */
    void awaitReplicated() throws IOException {
        long end = admin(master).progress().logEnd();
        for (Broker broker : replicas) {
            cluster.await(
                    "the replica has caught up",
                    PATIENCE_SECONDS,
                    admin(broker)::progress,
                    progress -> progress.logEnd() >= end && progress.undispatchedBytes() <= 0);
        }
    }

    /** Finishes the write-back and most of the compilations that would otherwise run during the next side's sample. */
    void settle() throws IOException, InterruptedException {
        if (new ProcessBuilder("sync", "-f", cluster.folder().toString())
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("cannot sync the file system of " + cluster.folder());
        }
        for (int i = 0; i < 25; i++) {
            try (UsageMeter meter = UsageMeter.start(processes())) {
                Thread.sleep(200);
                if (meter.stop().jitMicros() <= 40_000) {
                    return;
                }
            }
        }
    }

    /** All brokers and their companions. */
    List<ProcessHandle> processes() {
        return replicas.stream().flatMap(broker -> broker.processes().stream()).toList();
    }

    void await(String what, Callable<Boolean> condition) {
        cluster.await(what, PATIENCE_SECONDS, condition);
    }

    @Override
    public synchronized void close() {
        sends.close();
        pulls.close();
        slaves().forEach(this::remove);
        replicas.forEach(this::remove);
        cluster.close();
    }
}
