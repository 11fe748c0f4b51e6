package io.mqcontroller.screens;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that all screens agree with each other, with the table of problems in the manual, and with what the test has caused.
 *
 * <p>A seed takes a cluster through these states: no groups; three rounds of new groups with ever worse troubles, so that the verdicts on
 * the whole cluster change; a controller down; and no leader. It also draws the machines, the affected replicas, and further troubles.
 */
class ScreensAgreeTest {
    private static final int ROUNDS = 3;

    /** It lasts only until a lease has expired, which is too short to read all screens. */
    private static final String NOT_REACHED = "ELECTION_WAITS";

    @TempDir
    Path folder;

    /** Most of a run waits for the controllers' next view, so two clusters share the troubles and run concurrently. */
    @Test
    void allScreensAgreeOnEveryProblem() throws Exception {
        try (ScriptedCluster one = new ScriptedCluster(Files.createDirectory(folder.resolve("one")));
                ScriptedCluster two = new ScriptedCluster(Files.createDirectory(folder.resolve("two")))) {
            List<Set<String>> reached =
                    concurrently(List.of(() -> run(one, 1, everySecond(0)), () -> run(two, 2, everySecond(1))));
            assertReachedAll(reached.stream().flatMap(Set::stream).collect(Collectors.toSet()));
        }
    }

    /** {@code -Dseed=N} replays one. */
    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("seeds")
    void allScreensAgreeOnAClusterThatHasEveryProblem(long seed) throws Exception {
        try (ScriptedCluster cluster = new ScriptedCluster(folder)) {
            assertReachedAll(run(cluster, seed, List.of(Trouble.values())));
        }
    }

    static LongStream seeds() {
        Long chosen = Long.getLong("seed");
        return chosen == null ? LongStream.rangeClosed(3, 8) : LongStream.of(chosen);
    }

    private static List<Trouble> everySecond(int first) {
        return Stream.of(Trouble.values())
                .filter(trouble ->
                        trouble == Trouble.NONE || List.of(Trouble.values()).indexOf(trouble) % 2 == first)
                .toList();
    }

    private static void assertReachedAll(Set<String> reached) {
        assertEquals(
                List.of(NOT_REACHED),
                DocumentedProblem.ALL.stream()
                        .map(DocumentedProblem::code)
                        .filter(code -> !reached.contains(code))
                        .toList(),
                "problems that were never the worst of a group");
    }

    /** Returns the problems that all screens have shown as the worst of a group. */
    private static Set<String> run(ScriptedCluster cluster, long seed, List<Trouble> troubles) throws Exception {
        Random random = new Random(seed);
        assertAgreement(cluster, "seed " + seed + ", no groups", List.of());
        int from = 0;
        for (int round = 1; round <= ROUNDS; round++) {
            int to = round == ROUNDS ? troubles.size() : random.nextInt(from + 1, troubles.size() * round / ROUNDS + 2);
            List<ScriptedGroup> added = cause(cluster, troubles.subList(from, to), random);
            assertAgreement(cluster, "seed " + seed + ", round " + round, added);
            from = to;
        }
        cluster.controllers.stop(cluster.followers().get(random.nextInt(2)));
        assertAgreement(cluster, "seed " + seed + ", a controller is down", cluster.groups.subList(0, 1));
        cluster.controllers.stop(
                random.nextBoolean() ? cluster.leader() : cluster.followers().getFirst());
        assertAgreementWithoutLeader(cluster, "seed " + seed + ", no leader");
        return cluster.groups.stream()
                .flatMap(group -> DocumentedProblem.of(group.problems).stream().limit(1))
                .map(DocumentedProblem::code)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Each trouble gets one group of its own. One more group combines one of them with further troubles. */
    private static List<ScriptedGroup> cause(ScriptedCluster cluster, List<Trouble> troubles, Random random)
            throws Exception {
        List<Callable<ScriptedGroup>> scripts = new ArrayList<>();
        for (Trouble trouble : troubles) {
            scripts.add(script(cluster, random, trouble, false));
        }
        scripts.add(script(cluster, random, troubles.get(random.nextInt(troubles.size())), true));
        return concurrently(scripts);
    }

    private static Callable<ScriptedGroup> script(
            ScriptedCluster cluster, Random random, Trouble trouble, boolean combined) {
        ScriptedGroup group = cluster.addGroup(trouble, random);
        return () -> {
            trouble.cause(group);
            group.maybeAddRisks();
            if (combined) {
                group.maybeAddIncidents();
            }
            return group;
        };
    }

    private static void assertAgreement(ScriptedCluster cluster, String state, List<ScriptedGroup> described) {
        // The view lags by a second, and the metrics are the cheapest way to wait for it.
        eventually(
                state, () -> assertEquals(List.of(), readLeadersMetrics(cluster).disagreements()));
        eventually(state, () -> {
            Claims claims = readLeadersMetrics(cluster);
            int follower = cluster.followers().getFirst();
            new MetricsScreen(cluster, follower).readFollower(claims);
            new ConsoleScreen(cluster, cluster.leader(), claims).read();
            new ConsoleScreen(cluster, follower, claims).read();
            assertEquals(List.of(), claims.disagreements());
            new MqctlScreens(cluster, claims).read(described);
            assertConsistent(claims);
        });
    }

    private static Claims readLeadersMetrics(ScriptedCluster cluster) throws IOException, InterruptedException {
        int leader = cluster.awaitLeader();
        Claims claims = new Claims();
        Expectations.state(cluster, claims);
        new MetricsScreen(cluster, leader).readLeader(claims);
        return claims;
    }

    private static void assertAgreementWithoutLeader(ScriptedCluster cluster, String state) {
        int last = cluster.controllers.running().getFirst();
        eventually(state, () -> assertEquals(0, cluster.controllers.metric(last, "mqcontroller_has_leader")));
        eventually(state, () -> {
            Claims claims = new Claims();
            Expectations.stateWithoutLeader(cluster, claims);
            MetricsScreen metrics = new MetricsScreen(cluster, last);
            metrics.readFollower(claims);
            metrics.readLiveTotals(claims);
            new ConsoleScreen(cluster, last, claims).readWithoutLeader();
            new MqctlScreens(cluster, claims).readWithoutLeader();
            assertConsistent(claims);
        });
    }

    private static void assertConsistent(Claims claims) {
        assertEquals(List.of(), claims.disagreements(), "disagreements");
        assertEquals(List.of(), claims.unconfirmed(), "facts that no second source states");
    }

    /** The screens are read one after another, so they agree only once the state has settled. */
    private static void eventually(String state, ThrowingRunnable assertions) {
        await().alias(state)
                .atMost(ScriptedCluster.PATIENCE)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(assertions);
    }

    private static <T> List<T> concurrently(List<Callable<T>> tasks) throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<T> results = new ArrayList<>();
            for (Future<T> task : threads.invokeAll(tasks)) {
                results.add(task.get());
            }
            return results;
        }
    }
}
