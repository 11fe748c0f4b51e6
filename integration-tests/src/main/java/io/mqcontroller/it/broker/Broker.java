package io.mqcontroller.it.broker;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.GrowingFile;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Ports;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** One Apache broker in controller mode, unmodified or with the agent; it keeps its ports and its store over restarts. */
public final class Broker implements AutoCloseable {
    /** The cluster all test brokers are in. */
    public static final String CLUSTER = "DefaultCluster";

    /** The heap and the collector of {@code bin/mqbroker}, for unmodified brokers, which start without it. */
    public static final String LAUNCHER_JVM = "-Xms1g -Xmx1g -XX:+UseG1GC -XX:MetaspaceSize=256m";

    /** Small enough for tests to fill several files. */
    public static final int LOG_FILE_BYTES = 16 << 20;

    /** RocketMQ's own defaults, which weaken those of the agent. */
    public static final Map<String, String> ASYNCHRONOUS =
            Map.of("allAckInSyncStateSet", "false", "flushDiskType", "ASYNC_FLUSH", "minInSyncReplicas", "1");

    /** What a broker logs every second, of no interest here. */
    private static final List<String> NOISE = List.of("PopReviveService", "[WATERMARK]");

    /** Controller mode, with shortcuts that make tests quick. */
    private static final Map<String, String> TEST_SETTINGS = Map.of(
            "brokerClusterName", CLUSTER,
            "brokerId", "-1",
            "brokerRole", "SLAVE",
            "enableControllerMode", "true",
            "timerWheelEnable", "false",
            "registerNameServerPeriod", "10000",
            "diskMaxUsedSpaceRatio", "95",
            // An unmodified broker keeps a core busy until its first flush, by default for 10 s.
            "transactionMetricFlushInterval", "500");

    private String version;
    private Host host;
    private final String name;
    private final Path folder;
    private final int port;
    private final GrowingFile log;
    private final Map<String, String> keys = new ConcurrentSkipListMap<>();
    private BrokerKind kind = BrokerKind.UNMODIFIED;
    private Product product = Product.underTest();
    private String jvmOptions = "-Xms200m -Xmx400m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";
    private Optional<AgedStore> past = Optional.empty();
    private ManagedProcess process;

    /**
     * @param name of this replica, for its folder; the group's name is in {@code keys}
     * @param keys what differs from the smallest configuration that works
     */
    public Broker(String version, Host host, String name, Path folder, Map<String, String> keys) {
        this(version, host, name, folder, TEST_SETTINGS, keys);
    }

    /** A broker with {@code conf/broker-safe.conf}, in which only addresses, paths, a file size and these keys are changed. */
    public static Broker recommended(String version, Host host, String name, Path folder, Map<String, String> keys) {
        return new Broker(version, host, name, folder, shipped("broker-safe.conf"), keys);
    }

    /** The same with {@code conf/broker.conf}, which has only names and addresses. */
    public static Broker withDefaults(String version, Host host, String name, Path folder, Map<String, String> keys) {
        return new Broker(version, host, name, folder, shipped("broker.conf"), keys);
    }

    private static Map<String, String> shipped(String file) {
        return Folders.readProperties(Checkout.root().resolve("conf").resolve(file));
    }

    private Broker(
            String version, Host host, String name, Path folder, Map<String, String> base, Map<String, String> keys) {
        this.version = version;
        this.host = host;
        this.name = name;
        this.folder = folder;
        log = new GrowingFile(ApacheCommand.log(home()));
        // It opens the given port, the one two below and the one above.
        port = keys.containsKey("listenPort") ? Integer.parseInt(keys.get("listenPort")) : Ports.freeRow(4) + 2;
        this.keys.putAll(base);
        this.keys.put("brokerIP1", host.address());
        this.keys.put("brokerIP2", host.address());
        this.keys.put("listenPort", Integer.toString(port));
        this.keys.put("storePathRootDir", store().toString());
        this.keys.put("storePathCommitLog", store().resolve("commitlog").toString());
        this.keys.put("mappedFileSizeCommitLog", Integer.toString(LOG_FILE_BYTES));
        this.keys.putAll(keys);
    }

    /** Its first start finds this store, unless it has a commit log by then, or keeps its queues or tables in RocksDB. */
    public void beginWith(AgedStore aged) {
        past = Optional.of(aged);
    }

    /** What it is from its next start on. */
    public void use(BrokerKind newKind) {
        kind = newKind;
    }

    /** Whose agent it has from its next start on, if it has one. */
    public void use(Product newProduct) {
        product = newProduct;
    }

    /** The release of RocketMQ that it is from its next start on. */
    public void useRelease(String release) {
        version = release;
    }

    /** It runs on this host, with the same store, from its next start on. */
    public void moveTo(Host other) {
        host = other;
        keys.put("brokerIP1", other.address());
        keys.put("brokerIP2", other.address());
    }

    /** A key of its configuration, from its next start on. */
    public void configure(String key, String value) {
        keys.put(key, value);
    }

    /** Replaces the options of its JVM, which suit short tests only, from its next start on. */
    public void useJvmOptions(String options) {
        jvmOptions = options;
    }

    /** One more option of its JVM, from its next start on. */
    public void addJvmOption(String option) {
        jvmOptions += " " + option;
    }

    public BrokerKind kind() {
        return kind;
    }

    /** Writes the file with which it starts. */
    public Path writeConfiguration() {
        return Folders.writeProperties(folder.resolve(name + ".conf"), keys);
    }

    public void start() {
        startWith(writeConfiguration());
    }

    /** Starts with a file as it is, such as one that RocketMQ has rewritten. */
    public void startWith(Path configuration) {
        prepareStore();
        process = ManagedProcess.start(
                name,
                folder,
                host.command(kind.command(product, version, home(), jvmOptions, configuration)),
                kind.environment(version, home(), jvmOptions));
    }

    /** Writes the store that it {@linkplain #beginWith begins with} now, which its first start does otherwise. */
    public void prepareStore() {
        past.ifPresent(this::writeStore);
        past = Optional.empty();
    }

    private void writeStore(AgedStore aged) {
        boolean inFiles = keys.getOrDefault("storeType", "default").equals("default")
                && keys.getOrDefault("configManagerVersion", "v1").equals("v1")
                && !keys.containsKey("enableDLegerCommitLog");
        if (inFiles
                && !Files.exists(store().resolve("checkpoint"))
                && commitLog().end() == 0) {
            aged.writeTo(keys);
        }
    }

    /** Runs {@code mqbroker --reset-store} on its closed store. Returns false if the store lacks no part, and so was not changed. */
    public boolean resetStore() {
        String output = runWith("--reset-store");
        boolean done = output.endsWith("exit code 0");
        if (!done && !output.contains("lacks no part")) {
            throw new AssertionError(output);
        }
        return done;
    }

    /** Runs {@code mqbroker} with an option that starts no broker. Returns the last line of its output, and its exit code. */
    public String runWith(String option) {
        List<String> command =
                new ArrayList<>(kind.command(product, version, home(), jvmOptions, writeConfiguration()));
        command.add(option);
        try (ManagedProcess run = ManagedProcess.start(
                name + option, folder, host.command(command), kind.environment(version, home(), jvmOptions))) {
            int exitCode = run.awaitExit(60);
            return run.tail(1) + "\nexit code " + exitCode;
        }
    }

    /** The path, length and time of each file in its store. */
    public List<String> listStore() throws IOException {
        try (Stream<Path> tree = Files.walk(store())) {
            return tree.map(path -> path + " " + path.toFile().length() + " "
                            + path.toFile().lastModified())
                    .toList();
        }
    }

    public String address() {
        return host.at(port);
    }

    public int port() {
        return port;
    }

    public Host host() {
        return host;
    }

    public ManagedProcess process() {
        return process;
    }

    public boolean isRunning() {
        return process != null && process.isRunning();
    }

    /** Whether its latest output reports a completed start. */
    public boolean hasBooted() {
        return process().tail(50).contains("boot success");
    }

    /** The id the controller gave it, from the identity file; nothing before that, and while its disk can't be read. */
    public OptionalLong id() {
        Path identity = store().resolve("brokerIdentity");
        try {
            if (!Files.exists(identity)) {
                return OptionalLong.empty();
            }
            String[] parts = Files.readString(identity).trim().split("#");
            return parts.length < 3 ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(parts[2]));
        } catch (FileSystemException withoutPower) {
            return OptionalLong.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What it has written, whether it runs or not. */
    public CommitLog commitLog() {
        return new CommitLog(store().resolve("commitlog"));
    }

    /** The newest line of its epoch file, as {@code epoch-startOffset}; empty if it has none. */
    public String lastEpoch() {
        Path file = store().resolve("epochFileCheckpoint");
        try {
            // Two lines about the file itself come first.
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            return lines.size() < 3 ? "" : lines.get(lines.size() - 1).trim();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its log, of this start and those before. */
    public List<String> logLines() {
        return log.lines();
    }

    /** Whether this text is in its log, of this start or one before. */
    public boolean hasLogged(String text) {
        return log.lines().stream().anyMatch(line -> line.contains(text));
    }

    /** Last lines of its controller-related log and of its output. */
    public String describe() {
        StringBuilder text = new StringBuilder("-- " + name + " " + address() + (isRunning() ? " running" : " down"));
        text.append(" id ").append(id()).append('\n');

        var lines = log.lines().stream()
                .filter(line -> NOISE.stream().noneMatch(line::contains))
                .toList();
        lines.subList(Math.max(0, lines.size() - 40), lines.size())
                .forEach(line -> text.append(line).append('\n'));
        return text.append(process == null ? "" : process.tail(20)).append('\n').toString();
    }

    /** Its {@code ROCKETMQ_HOME}, which also holds its log. */
    public Path home() {
        return folder.resolve("home-" + name);
    }

    /** The release of RocketMQ that it runs. */
    public String release() {
        return version;
    }

    /** The folder of everything that it keeps. */
    public Path store() {
        return folder.resolve("store-" + name);
    }

    /** The processes that a power cut takes: its own, and the one beside it, which outlives it otherwise. */
    public List<ProcessHandle> processes() {
        List<ProcessHandle> running = new ArrayList<>();
        if (process != null) {
            running.add(process.handle());
            companion().ifPresent(running::add);
        }
        return running;
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
            // It may have the port.
            companion()
                    .filter(ProcessHandle::destroyForcibly)
                    .ifPresent(killed -> killed.onExit().join());
        }
    }

    private Optional<ProcessHandle> companion() {
        Path file = store().resolve("companion.pid");
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            String pid = Files.readString(file).trim().split(" ")[0];
            // Empty if the broker was killed as it wrote the file.
            return pid.isEmpty()
                    ? Optional.empty()
                    : ProcessHandle.of(Long.parseLong(pid))
                            .filter(found ->
                                    found.info().commandLine().orElse("").contains(file.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
