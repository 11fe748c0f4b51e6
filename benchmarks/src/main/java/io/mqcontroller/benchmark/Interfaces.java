package io.mqcontroller.benchmark;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Times the interfaces that operators call: {@code mqctl}, the console's API, {@code /metrics} and {@code mqadmin}. */
final class Interfaces {
    private static final List<Integer> GROUPS = List.of(1, 10_000);
    /** Keeps the replicas and their connections alive, without a load beside the timed calls. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(45);

    private static final List<String> MQCTL = List.of(
            "status",
            "status -o json",
            "status -o yaml",
            "health",
            "group list",
            "group list -o json",
            "group list -o yaml",
            "group describe g-1",
            "group check",
            "doctor",
            "events");
    private static final List<String> PAGES = List.of(
            "/metrics",
            "/api/v1/state",
            "/api/v1/places",
            "/api/v1/group?cluster=" + BrokerCalls.CLUSTER + "&group=g-1");
    private static final List<String> MQADMIN = List.of(
            "brokerStatus -b BROKER",
            "getBrokerConfig -b BROKER",
            "updateTopic -b BROKER -t timed",
            "updateSubGroup -b BROKER -g timed",
            "topicStatus -t timed");

    private final int rounds;
    private final Set<String> columns = new LinkedHashSet<>();
    private final Map<String, Map<String, String>> rows = new LinkedHashMap<>();

    Interfaces(int rounds) {
        this.rounds = rounds;
    }

    /** Grows one cluster through the sizes. Each group has three unmodified replicas, which only the controllers know of. */
    void timeControllers(Map<String, String> configuration) throws Exception {
        try (Target target = Target.start(ControllerKind.OURS, configuration);
                BrokerCalls calls = new BrokerCalls(target.leader())) {
            ControllerNode leader = target.leaderNode();
            Path cache = Files.createDirectories(target.folder().resolve("mqctl"));
            mqctl(leader, cache, "status");
            Awaitility.await("mqctl has its class archive")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> hasArchive(cache));
            AdminTool admin = new AdminTool(Checkout.NEWEST_RELEASE, target.folder(), leader.address());
            AtomicInteger registered = new AtomicInteger();
            for (int groups : GROUPS) {
                Callers.run(
                        target,
                        64,
                        120,
                        groups - registered.get(),
                        caller -> register(calls, caller, "g-" + registered.incrementAndGet()));
                String column = String.format(Locale.ROOT, "groups: %,d", registered.get());
                long heardNanos = System.nanoTime();
                for (String command : MQCTL) {
                    if (System.nanoTime() - heardNanos > HEARTBEAT_INTERVAL.toNanos()) {
                        AtomicInteger next = new AtomicInteger();
                        Callers.run(
                                target, 64, 120, groups, caller -> beat(calls, caller, "g-" + next.incrementAndGet()));
                        heardNanos = System.nanoTime();
                    }
                    time("mqctl " + command, column, () -> mqctl(leader, cache, command));
                }
                for (String page : PAGES) {
                    time("GET " + page, column, () -> get(leader, page));
                }
                time(
                        "mqadmin getSyncStateSet",
                        column,
                        () -> mqadmin(admin, "getSyncStateSet -b g-1 -a " + leader.address()));
            }
        }
    }

    /** Calls the master of two replicas, first of unmodified ones and then of ones with the agent. */
    void timeBrokers() throws Exception {
        for (int agents : List.of(0, 2)) {
            try (TestCluster cluster = TestCluster.of("mqadmin")
                    .controllers(1)
                    .brokers(2)
                    .agents(agents)
                    .longTimeouts()
                    .start()) {
                AdminTool admin = new AdminTool(Checkout.NEWEST_RELEASE, cluster.folder(), cluster.nameServers());
                for (String command : MQADMIN) {
                    String addressed =
                            command.replace("BROKER", cluster.master().address());
                    time("mqadmin " + command, agents == 0 ? "unmodified" : "agent", () -> mqadmin(admin, addressed));
                }
            }
        }
    }

    /** The table, or nothing if no call was timed. */
    String markdown() {
        if (rows.isEmpty()) {
            return "";
        }
        StringBuilder table =
                new StringBuilder("\n| median ms (the command's CPU ms) | " + String.join(" | ", columns) + " |\n");
        table.append("|---|").repeat("---:|", columns.size()).append('\n');
        rows.forEach((call, cells) -> {
            table.append("| `").append(call).append("` |");
            columns.forEach(column ->
                    table.append(' ').append(cells.getOrDefault(column, "–")).append(" |"));
            table.append('\n');
        });
        return table.toString();
    }

    private interface Call {
        void run() throws Exception;
    }

    private void time(String row, String column, Call call) throws Exception {
        long[] elapsedMs = new long[rounds];
        long[] cpuMs = new long[rounds];
        for (int round = 0; round < rounds; round++) {
            long cpuBeforeMs = childrenCpuMs();
            long startNanos = System.nanoTime();
            call.run();
            elapsedMs[round] = (System.nanoTime() - startNanos) / 1_000_000;
            cpuMs[round] = childrenCpuMs() - cpuBeforeMs;
        }
        String cell = String.format(Locale.ROOT, "%,d", median(elapsedMs))
                + (median(cpuMs) == 0 ? "" : String.format(Locale.ROOT, " (%,d)", median(cpuMs)));
        System.err.println(row + ", " + column + ": " + cell);
        columns.add(column);
        rows.computeIfAbsent(row, _ -> new LinkedHashMap<>()).put(column, cell);
    }

    private static long median(long[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /** The CPU time of this process's children that have exited. */
    private static long childrenCpuMs() throws IOException {
        String[] fields = Files.readString(Path.of("/proc/self/stat")).split(" ", -1);
        return (Long.parseLong(fields[15]) + Long.parseLong(fields[16])) * Target.TICK_MS;
    }

    private static void register(BrokerCalls calls, int caller, String group) throws Exception {
        calls.registerGroup(caller, group);
        for (long id = 2; id <= 3; id++) {
            calls.registerReplica(caller, group, id, (name, replica) -> calls.heartbeat(caller, name, replica));
        }
        BrokerCalls.GroupState state = calls.state(caller, group);
        calls.alter(caller, group, state.masterEpoch(), Set.of(1L, 2L, 3L), state.setEpoch());
    }

    private static void beat(BrokerCalls calls, int caller, String group) throws Exception {
        for (long id = 1; id <= 3; id++) {
            calls.heartbeat(caller, group, id);
        }
        calls.barrier(caller);
    }

    private static boolean hasArchive(Path cache) throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            return files.anyMatch(file -> file.toString().endsWith(".jsa"));
        }
    }

    private static void mqctl(ControllerNode leader, Path cache, String command)
            throws IOException, InterruptedException {
        List<String> words =
                new ArrayList<>(List.of(Product.underTest().mqctl().toString(), "--endpoints", leader.address()));
        words.addAll(List.of(command.split(" ")));
        Path errors = cache.resolve("errors");
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectOutput(Redirect.DISCARD).redirectError(errors.toFile());
        builder.environment().put("MQCTL_CACHE", cache.toString());
        // The checks exit with 1 if they find something, and so does a crash.
        if (builder.start().waitFor() > 1 || Files.readString(errors).matches("(?s).*(mqctl: |Exception).*")) {
            throw new IOException("mqctl " + command + " failed: " + Files.readString(errors));
        }
    }

    private static void mqadmin(AdminTool admin, String command) throws IOException {
        String[] words = command.split(" ");
        // It exits with 0 after most failures.
        String output = admin.run(words[0], Arrays.copyOfRange(words, 1, words.length));
        if (output.contains("SubCommandException")) {
            throw new IOException("mqadmin " + command + " failed: " + output);
        }
    }

    private static void get(ControllerNode leader, String page) throws IOException {
        URLConnection connection = URI.create("http://" + leader.host().at(leader.httpPort()) + page)
                .toURL()
                .openConnection();
        connection.setRequestProperty("Accept-Encoding", "gzip");
        try (InputStream body = connection.getInputStream()) {
            body.transferTo(OutputStream.nullOutputStream());
        }
    }
}
