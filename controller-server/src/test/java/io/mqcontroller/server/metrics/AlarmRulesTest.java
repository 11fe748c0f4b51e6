package io.mqcontroller.server.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ClusterTotals;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.replication.StateCheckpoint;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.core.StoreHealth;
import io.mqcontroller.server.http.HttpPage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the alarm rules use existing metrics only: an alarm on a missing one never fires. */
class AlarmRulesTest {
    private static final Path RULES = Path.of("..", "conf", "prometheus");
    private static final Path TESTS = Path.of("src", "test", "alarms");
    private static final Path DOCS = Path.of("..");
    private static final Pattern ALARM = Pattern.compile("- alert: (\\w+)");
    private static final Pattern RUNBOOK = Pattern.compile("runbook_url: .*/(runbooks/\\w+\\.md)'");
    private static final Pattern SECTION = Pattern.compile("^Runbook: \\[.+]\\(([\\w-]+\\.md)#[\\w-]+\\)\\.$");
    private static final Pattern TESTED = Pattern.compile("alertname: (\\w+)");
    private static final Pattern SERIES = Pattern.compile("\\b(mqcontroller|rocketmq)_[a-z0-9_]+");
    private static final Pattern RULE = Pattern.compile(
            "- alert: (\\w+)\n(?: +#.*\n)? +expr: (.+)\n(?: +for: (\\w+)\n)? +labels: \\{severity: (\\w+)}");
    private static final NodeId SELF = new NodeId("n0");
    private static final NodeId PEER = new NodeId("n1");

    @TempDir
    Path folder;

    private static String rules() throws IOException {
        return Files.readString(RULES.resolve("rules.yml"))
                + Files.readString(RULES.resolve("rocketmq-names-rules.yml"));
    }

    private static String tests() throws IOException {
        return Files.readString(TESTS.resolve("rules_test.yml"))
                + Files.readString(TESTS.resolve("rocketmq_names_rules_test.yml"));
    }

    @Test
    void everyMetricOfTheRulesIsOnThePage() throws IOException {
        SortedSet<String> named = SERIES.matcher(rules())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
        assertTrue(named.size() > 10, named.toString());

        named.removeAll(shown());

        assertEquals(new TreeSet<>(), named, "named in " + RULES + " and not on the page");
    }

    @Test
    void eachAlarmHasARunbookOfItsName() throws IOException {
        String rules = rules();
        List<String> pages = found(ALARM, rules).stream()
                .map(alarm -> "runbooks/" + alarm + ".md")
                .toList();

        assertEquals(pages, found(RUNBOOK, rules));
        assertEquals(
                List.of(),
                pages.stream()
                        .filter(page ->
                                !Files.isRegularFile(DOCS.resolve("docs").resolve(page)))
                        .toList(),
                "no such page");
    }

    @Test
    void eachRunbookSaysWhenItsAlarmRingsAndTheIndexLeadsToIt() throws IOException {
        Path runbooks = DOCS.resolve("docs/runbooks");
        String index = Files.readString(runbooks.resolve("README.md"));
        List<MatchResult> rules = RULE.matcher(rules()).results().toList();
        assertEquals(found(ALARM, rules()).size(), rules.size());
        for (MatchResult rule : rules) {
            String alarm = rule.group(1);
            String page = Files.readString(runbooks.resolve(alarm + ".md"));
            String severity = rule.group(4);
            String expected = severity.substring(0, 1).toUpperCase(Locale.ROOT) + severity.substring(1) + ". `"
                    + rule.group(2) + "`" + (rule.group(3) == null ? "" : " for " + rule.group(3)) + ".";
            List<String> lines = page.lines().toList();
            assertEquals(expected, lines.get(2), alarm);
            String symptom = symptomPageOf(alarm, lines);
            String link = "[" + alarm + "](" + alarm + ".md)";
            assertTrue(
                    index.lines().anyMatch(row -> row.contains("](" + symptom + ") | ") && row.contains(link)),
                    () -> alarm + " is not in the row of " + symptom);
        }
    }

    /** The page of an alert is either the runbook of a symptom, or ends with a link to a section of one. */
    private static String symptomPageOf(String alarm, List<String> lines) {
        if (lines.get(0).endsWith(" (" + alarm + ")")) {
            return alarm + ".md";
        }
        assertEquals("# " + alarm, lines.get(0));
        List<String> linked = found(SECTION, lines.get(lines.size() - 1));
        assertEquals(1, linked.size(), () -> alarm + " leads to no runbook");
        return linked.get(0);
    }

    @Test
    void noRunbookDependsOnTheDesign() throws IOException {
        try (Stream<Path> pages = Files.list(DOCS.resolve("docs/runbooks"))) {
            for (Path page : pages.toList()) {
                assertFalse(Files.readString(page).contains("design/"), page::toString);
            }
        }
    }

    /** {@code promtool test rules} runs them. */
    @Test
    void eachAlarmIsSeenToRingAndToKeepSilent() throws IOException {
        List<String> alarms = found(ALARM, rules());
        List<String> tested = found(TESTED, tests());

        assertTrue(alarms.size() >= 14, alarms.toString());
        assertEquals(alarms, tested.stream().distinct().toList());
        for (String alarm : alarms) {
            assertTrue(Collections.frequency(tested, alarm) >= 2, alarm);
        }
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    /** Names of the series of a leader with the default configuration. */
    private SortedSet<String> shown() {
        ControllerView view = Views.of(true, ClusterTotals.NONE, List.of(Views.group("g", """
                master: 1 sync_state_set: 2 lost {} problem { code: 'NO_MASTER' } risks { code: 'COMPANION_NOT_READY' }
                replicas {
                  broker_id: 2 alive: true certificate_expiry_ms: 1 lag { ms: 1 bytes: 1 messages: 1 }
                  log_comparison { state: LOG_DAMAGED } health { dropped { count: 1 } }
                }
                """)));
        RaftStatus status = new RaftStatus(
                SELF,
                RoleName.LEADER,
                true,
                3,
                Optional.of(SELF),
                95,
                95,
                new LogPosition(3, 100),
                100,
                new LogPosition(2, 50),
                0,
                List.of(),
                StoreHealth.SOUND,
                Configuration.ofVoters(List.of(SELF, PEER)),
                0,
                true);
        try (Metrics metrics = new Metrics("1.2.3", folder)) {
            new RaftMetrics(metrics).watch(() -> status);
            ControllerMetrics controller = new ControllerMetrics(metrics);
            controller.watch(() -> view, () -> 0);
            GroupMetrics.register(metrics, () -> view, () -> 0, () -> true, false, Optional.empty());
            controller.watchConfiguration(() -> 7);
            new StateMetrics(metrics, () -> StateCheckpoint.NONE);
            new RemotingMetrics(metrics);
            new RpcMetrics(metrics);
            new AccessMetrics(metrics).watch(() -> false, Optional::empty);
            new AgentMetrics(metrics);
            String page = new String(
                    metrics.page().answer(new HttpPage.Query("", false)).body(), StandardCharsets.UTF_8);
            return page.lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("[{ ]", 2)[0])
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
