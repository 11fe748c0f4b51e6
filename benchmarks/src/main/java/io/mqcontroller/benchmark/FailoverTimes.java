package io.mqcontroller.benchmark;

import io.mqcontroller.benchmark.FailoverTable.Measured;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.ClientProcess;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.fault.MasterFault;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.grpc.GrpcCluster;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.process.Placement;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * How long a group of two real brokers is without a writable master. One producer sends all the time; noticed and elected are
 * milliseconds after the fault, the pause is the longest time around it between two acknowledged writes. Another producer is as
 * RocketMQ makes it: what applications see. Both reach both brokers, whatever is cut.
 */
@Command(
        name = "benchmarks/failover",
        sortOptions = false,
        usageHelpAutoWidth = true,
        footer =
                "%nFor the recommended settings beside RocketMQ's own failover, see: benchmarks/failover compare --help",
        description =
                "Measures how long a group of two real brokers is without a writable master, and prints a Markdown"
                        + " table of medians. Values in lists are separated by commas.")
public final class FailoverTimes implements Callable<Integer> {
    private static final String TOPIC = "failover";
    private static final int QUEUES = 4;
    private static final int RATE_PER_S = 200;
    private static final int SEND_TIMEOUT_MS = 300;
    /** How often RocketMQ's clients look for a new master. */
    private static final long DEFAULT_POLL_MS = 30_000;

    @Option(names = "--runs", defaultValue = "10", description = "Failovers by each fault: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(
            names = "--leader-runs",
            defaultValue = "0",
            description = "Kills of the controllers' leader alone, without brokers: ${DEFAULT-VALUE}.")
    private int leaderRuns;

    @Option(
            names = "--minutes",
            defaultValue = "600",
            description = "No run begins later; each group may use an equal part: ${DEFAULT-VALUE}.")
    private double minutes;

    @Option(
            names = "--kinds",
            split = ",",
            defaultValue = "OURS",
            description = "Whose controllers, of ${COMPLETION-CANDIDATES}: ${DEFAULT-VALUE}.")
    private List<ControllerKind> kinds;

    @Option(
            names = "--agents",
            split = ",",
            arity = "1",
            defaultValue = "true",
            description = "true: brokers with the agent, false: unmodified ones. ${DEFAULT-VALUE}.")
    private List<Boolean> agents;

    @Option(
            names = "--rules",
            split = ",",
            defaultValue = "all-ack,lease",
            description = "When writes are acknowledged, of ${COMPLETION-CANDIDATES}: ${DEFAULT-VALUE}.")
    private List<Rule> rules;

    @Option(
            names = "--faults",
            split = ",",
            defaultValue = "killed,frozen,ended",
            description = "What befalls the master, of ${COMPLETION-CANDIDATES}: ${DEFAULT-VALUE}. The cuts need root.")
    private List<MeasuredFault> faults;

    @Option(
            names = "--no-client-after",
            split = ",",
            paramLabel = "FAULT",
            description = "Faults after which RocketMQ's client is not waited for, which may take 30 s a run.")
    private List<MeasuredFault> withoutClient = List.of();

    @Option(
            names = "--grpc",
            description = "Measures the gRPC clients instead. Needs Node.js, npm and a build with -Pproxy.")
    private boolean grpc;

    @Option(
            names = "--route-refresh",
            paramLabel = "SECONDS",
            defaultValue = "20",
            description = "With --grpc, the proxies' topicRouteServiceCacheRefreshSeconds: ${DEFAULT-VALUE}.")
    private int routeRefreshSeconds;

    @Option(
            names = "--application",
            description = "Measures the reference application instead, on three replicas with conf/broker-safe.conf.")
    private boolean application;

    @Option(
            names = "--events",
            split = ",",
            paramLabel = "EVENT",
            description = "With --application, some of ${COMPLETION-CANDIDATES}. Default: all.")
    private List<ReferenceEvent> events = List.of(ReferenceEvent.values());

    @Option(names = "--secured", description = "With --application, secures the cluster with mqctl security init.")
    private boolean secured;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "A key of the brokers' configuration; may be repeated.")
    private Map<String, String> configuration = Map.of();

    @Option(
            names = "--beside",
            paramLabel = "FOLDER",
            description = "Another release to measure in the same run: its unpacked archive, or a checkout that"
                    + " was built.")
    private Path beside;

    @Option(
            names = "--out",
            defaultValue = "benchmarks/target/failover.md",
            description = "A file for the table: ${DEFAULT-VALUE}.")
    private Path out;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    @Spec
    private CommandSpec spec;

    private final FailoverTable table = new FailoverTable();

    /** Whether the brokers acknowledge what all of the SyncStateSet has, or as long as the master has its lease. */
    enum Rule {
        ALL_ACK,
        LEASE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private record Group(Build build, boolean agent, Rule rule) {
        @Override
        public String toString() {
            return (build.kind() == ControllerKind.OURS ? "" : build.kind() + ", ")
                    + (agent ? "agent, " : "unmodified, ")
                    + rule
                    + (build.release() == null ? "" : ", " + build);
        }
    }

    /** @param release the folder of another release of ours; null: this one */
    private record Build(ControllerKind kind, Path release) {
        @Override
        public String toString() {
            return release == null ? kind.toString() : release.getFileName().toString();
        }

        void use() {
            if (release == null) {
                System.clearProperty(Product.PROPERTY);
            } else {
                System.setProperty(Product.PROPERTY, release.toString());
            }
        }
    }

    private FailoverTimes() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new FailoverTimes()).execute(args));
    }

    /** The exit code: 1 if something could not be measured. */
    @Override
    public Integer call() throws IOException {
        if (grpc && (agents.contains(false) || faults.stream().anyMatch(MeasuredFault::isCut))) {
            System.err.println("--grpc supports neither --agents false nor the cut-* faults; measure those without it");
            return CommandLine.ExitCode.USAGE;
        }
        rejectIgnoredOptions();
        List<Group> groups = runs > 0 ? groups() : List.of();
        long beganNanos = System.nanoTime();
        for (int i = 0; i < groups.size(); i++) {
            double share = minutes * (i + 1) / groups.size();
            long endNanos = beganNanos + (long) (share * TimeUnit.MINUTES.toNanos(1));
            Group group = groups.get(i);
            if (application) {
                attempt(group.toString(), () -> measureApplication(group, endNanos));
            } else {
                attempt(group.toString(), grpc ? () -> measureGrpc(group, endNanos) : () -> measure(group, endNanos));
            }
        }
        if (leaderRuns > 0) {
            builds().forEach(build -> attempt(build.toString(), () -> killLeaders(build)));
        }
        System.out.println(table);
        Files.createDirectories(out.toAbsolutePath().getParent());
        Files.writeString(out, table.toString());
        return table.isComplete() ? 0 : 1;
    }

    private void rejectIgnoredOptions() {
        CommandLine command = spec.commandLine();
        List<String> ignored = application
                ? List.of("--rules", "--faults", "--no-client-after", "--grpc", "--route-refresh")
                : List.of("--events", "--secured");
        for (String option : ignored) {
            if (command.getParseResult().hasMatchedOption(option)) {
                throw new CommandLine.ParameterException(
                        command,
                        option + " has no effect " + (application ? "with" : "without") + " --application; remove it");
            }
        }
        if (secured && !kinds.equals(List.of(ControllerKind.OURS))) {
            throw new CommandLine.ParameterException(
                    command, "--secured supports only --kinds OURS; measure the others without it");
        }
    }

    private void attempt(String what, Runnable measurement) {
        try {
            measurement.run();
        } catch (RuntimeException | AssertionError e) {
            // What was measured before is worth keeping; that the rest is missing must be seen.
            e.printStackTrace();
            table.remark(
                    what + " broke off: " + e.toString().lines().findFirst().orElse(""));
        }
    }

    private List<Build> builds() {
        List<Build> builds = new ArrayList<>();
        for (ControllerKind kind : kinds) {
            builds.add(new Build(kind, null));
            if (beside != null && kind == ControllerKind.OURS) {
                builds.add(new Build(kind, beside.toAbsolutePath().normalize()));
            }
        }
        return builds;
    }

    private List<Group> groups() {
        List<Group> groups = new ArrayList<>();
        for (boolean agent : agents) {
            for (Rule rule : application ? List.of(Rule.ALL_ACK) : rules) {
                builds().forEach(build -> groups.add(new Group(build, agent, rule)));
            }
        }
        return groups;
    }

    private void killLeaders(Build build) {
        build.use();
        try (TestCluster cluster =
                TestCluster.of("leader-loss").kind(build.kind()).brokers(0).prepare()) {
            LeaderLoss loss = new LeaderLoss(cluster.controllers());
            List<Long> timesMs = new ArrayList<>();
            for (int run = 0; run < leaderRuns; run++) {
                cluster.heal();
                timesMs.add(loss.measureMs());
            }
            System.out.println(build + ", leader killed: " + timesMs);
            table.addLeaderLosses(build.toString(), timesMs);
        }
    }

    private TestCluster.Builder clusterOf(Group group) {
        TestCluster.Builder builder = TestCluster.of("failover-times")
                .kind(group.build().kind())
                .agents(group.agent() ? 2 : 0)
                // Each run stands for an isolated fault, not for a flapping group. Other controllers ignore the key.
                .controllerKey("flappingBackoffMaxSeconds", "0")
                .brokerKey("allAckInSyncStateSet", Boolean.toString(group.rule() == Rule.ALL_ACK))
                .brokerKey("haMaxTimeSlaveNotCatchup", "4000")
                // RocketMQ's default; brokers in tests go without, to start sooner.
                .brokerKey("timerWheelEnable", "true");
        configuration.forEach(builder::brokerKey);
        return builder;
    }

    private void measureApplication(Group group, long endNanos) {
        group.build().use();
        TestCluster.Builder builder = ReferenceCluster.recommended()
                .kind(group.build().kind())
                .agents(group.agent() ? 3 : 0)
                .controllerKey("flappingBackoffMaxSeconds", "0");
        configuration.forEach(builder::brokerKey);
        String title = group + ", conf/broker-safe.conf" + (configuration.isEmpty() ? "" : " with " + configuration)
                + (secured ? ", secured" : "");
        try (ReferenceCluster cluster =
                secured ? ReferenceCluster.startSecured(builder) : ReferenceCluster.startUnsecured(builder)) {
            new ApplicationFailovers(cluster, title, table).measure(events, runs, endNanos);
        }
    }

    private void measureGrpc(Group group, long endNanos) {
        group.build().use();
        try (GrpcCluster cluster = new GrpcCluster(clusterOf(group), routeRefreshSeconds)) {
            new GrpcFailovers(cluster, group.toString(), table).measure(faults, runs, endNanos);
        }
    }

    private void measure(Group group, long endNanos) {
        group.build().use();
        boolean cuts = faults.stream().anyMatch(MeasuredFault::isCut);
        Map<MeasuredFault, List<Measured>> done = new EnumMap<>(MeasuredFault.class);
        try (Network network = cuts ? Network.open() : null;
                TestCluster cluster = clusterOf(group)
                        .placement(cuts ? network.hostForEach() : Placement.LOCAL)
                        .start()) {
            String nameServer = cluster.nameServer().address();
            List<String> brokers =
                    cluster.brokers().stream().map(Broker::address).toList();
            ClientProcess.createTopic(cluster.folder(), nameServer, TOPIC, QUEUES, brokers);
            for (int run = 0; run < runs; run++) {
                for (MeasuredFault fault : faults) {
                    if (System.nanoTime() > endNanos) {
                        return;
                    }
                    Measured measured = failOver(cluster, nameServer, fault, fault.in(cluster, network), run);
                    System.out.println(group + ", " + fault + ": " + measured);
                    done.computeIfAbsent(fault, f -> new ArrayList<>()).add(measured);
                }
            }
        } finally {
            done.forEach((fault, measured) -> table.add(group.toString(), fault, measured));
        }
    }

    private Measured failOver(TestCluster cluster, String nameServer, MeasuredFault kind, MasterFault fault, int run) {
        String prefix = fault.label() + "-" + run;
        try (ClientProcess producer = ClientProcess.producer(
                        cluster.folder(), nameServer, TOPIC, prefix, RATE_PER_S, SEND_TIMEOUT_MS);
                ClientProcess ordinary = ClientProcess.ordinaryProducer(
                        cluster.folder(), nameServer, TOPIC, prefix + "-ordinary", RATE_PER_S, DEFAULT_POLL_MS)) {
            cluster.await("messages flow", 60, () -> isFlowing(producer) && isFlowing(ordinary));
            Failover failover = new Failover(cluster, fault);
            failover.strike(() -> {});
            Optional<ClientProcess> client = withoutClient.contains(kind) ? Optional.empty() : Optional.of(ordinary);
            if (!kind.endsInElection()) {
                return goesOnAlone(cluster, producer, client, failover, fault);
            }
            failover.awaitElection(60);
            awaitAcknowledged(cluster, producer);
            client.ifPresent(timed -> awaitAcknowledged(cluster, timed));
            failover.heal(120);
            long afterLoadMs = failover.oldMaster()
                    .sinceStoreWasLoaded()
                    .map(Duration::toMillis)
                    .filter(ms -> ms <= failover.backInSetMs())
                    .orElse(-1L);
            return new Measured(
                    client.map(timed -> pausedMs(timed, failover)).orElse(-1L),
                    failover.noticedMs(),
                    failover.electedMs(),
                    pausedMs(producer, failover),
                    failover.backInSetMs(),
                    afterLoadMs);
        }
    }

    private static boolean isFlowing(ClientProcess producer) {
        return producer.sends().stream().filter(Send::isAcknowledged).count() > RATE_PER_S;
    }

    /** The slave leaves the SyncStateSet, and nobody is elected. */
    private static Measured goesOnAlone(
            TestCluster cluster,
            ClientProcess producer,
            Optional<ClientProcess> client,
            Failover failover,
            MasterFault fault) {
        cluster.awaitGroup(
                "the master is alone in the SyncStateSet",
                60,
                view -> view.inSync().size() == 1);
        awaitAcknowledged(cluster, producer);
        client.ifPresent(timed -> awaitAcknowledged(cluster, timed));
        long healedAtMs = System.currentTimeMillis();
        fault.heal(failover.oldMaster());
        cluster.awaitAllInSync();
        return new Measured(
                client.map(timed -> pausedMs(timed, failover)).orElse(-1L),
                -1,
                -1,
                pausedMs(producer, failover),
                System.currentTimeMillis() - healedAtMs,
                -1);
    }

    /** Waits for an acknowledgement of what is sent from now on. */
    private static void awaitAcknowledged(TestCluster cluster, ClientProcess producer) {
        long nowMs = System.currentTimeMillis();
        cluster.await("a message is acknowledged", 60, () -> producer.sends().stream()
                .anyMatch(send -> send.isAcknowledged() && send.startMs() > nowMs));
    }

    private static long pausedMs(ClientProcess producer, Failover failover) {
        return Send.longestSilenceMs(producer.sends(), failover.struckAtMs());
    }
}
