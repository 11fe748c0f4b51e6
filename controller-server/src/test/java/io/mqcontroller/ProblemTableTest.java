package io.mqcontroller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.state.GroupCondition;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Compares the table of problems with the files that cannot read it: the alerts, the dashboard, the console's states and the docs. */
@NullMarked
class ProblemTableTest {
    private static final String CONSOLE = "controller-server/src/main/resources/console/js/";
    private static final Pattern SELECTOR =
            Pattern.compile("mqcontroller_group_problem\\{[^}]*reason=~?\\\\?\"([A-Z_|]+)");

    private static final Set<Reason> WITHOUT_ALERT = Set.of(
            Reason.FIRST_ELECTION_WAITS,
            Reason.TOO_FEW_AFTER_FAILOVER,
            Reason.REPLICA_NOT_IN_SYNC,
            Reason.CHECK_FAILED);

    /** One alerting rule, with its whole text. */
    private record Rule(String name, String text) {
        String expression() {
            return find("expr: (.+)", text);
        }
    }

    @Test
    void eachAlertAndRunbookExists() throws IOException {
        List<String> alerts = rules().stream().map(Rule::name).toList();
        for (Reason reason : Reason.values()) {
            alertOf(reason).ifPresent(name -> assertTrue(alerts.contains(name), name));
            assertTrue(Files.exists(Path.of("..", "docs", "runbooks", reason.runbook() + ".md")), reason.name());
        }
    }

    @Test
    void anAlertThatSelectsByReasonSelectsItsProblemsAndHasTheirSeverity() throws IOException {
        List<Rule> selecting = rules().stream()
                .filter(rule -> !selected(rule.expression()).isEmpty())
                .toList();
        assertFalse(selecting.isEmpty());
        for (Rule rule : selecting) {
            assertEquals(reportedBy(rule), selected(rule.expression()), rule.name());
            for (Reason reason : reportedBy(rule)) {
                assertEquals(reason.effect().severity().code(), find("severity: (\\w+)", rule.text()), rule.name());
            }
        }
    }

    @Test
    void anAlertThatNamesGroupsNamesThoseWithItsProblems() throws IOException {
        for (Rule rule : rules()) {
            Set<Reason> named = selected(rule.text());
            assertTrue(named.isEmpty() || named.containsAll(reportedBy(rule)), rule.name());
        }
    }

    @Test
    void theDashboardCountsEachGroupThatCannotBeWrittenOnce() throws IOException {
        // It adds these to the metric of the alert that is excluded here.
        assertEquals(
                those(reason -> !alertOf(reason).equals(Optional.of("BrokerGroupWithoutMaster"))
                        && (reason.effect() == Effect.NO_WRITES || reason.effect() == Effect.FAILING_SENDS)),
                selected(read("conf/grafana/mqcontroller.json")));
    }

    @Test
    void theConsoleKnowsEachState() throws IOException {
        String model = read(CONSOLE + "model.js");
        for (GroupCondition state : GroupCondition.values()) {
            assertTrue(model.contains("  " + state.code() + ": { label: 'state." + state.code() + "'"), state.code());
        }
    }

    /** {@code mqctl health} sees only the worst effect of all groups. */
    @Test
    void anEffectThatFailsTheHealthCheckIsWorseThanAllThatPassIt() {
        List<Boolean> passes = Stream.of(Reason.values())
                .map(reason -> !reason.effect().failsHealth())
                .toList();
        assertEquals(passes.stream().sorted().toList(), passes);
    }

    @Test
    void theDocsHaveTheSameTable() throws IOException {
        String texts = read(CONSOLE + "texts.js");
        List<String> expected = new ArrayList<>();
        for (Reason reason : Reason.values()) {
            expected.add(Stream.of(
                            "`" + reason + "`",
                            reason.effect().severity().code(),
                            "`" + reason.state().name().toLowerCase(Locale.ROOT) + "`",
                            find("\"state\\." + reason.condition().code() + "\": \\{ \"en\": \"([^\"]+)", texts),
                            reason.effect().failsHealth() ? "1" : "0",
                            reason.check().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                            alertOf(reason)
                                    .map(name -> "[" + name + "](runbooks/" + name + ".md)")
                                    .orElse("none"))
                    .collect(Collectors.joining(" | ", "| ", " |")));
        }
        String section = find("(?s)\n## Problems\n(.*?)\n## ", read("docs/monitoring.md"));
        assertEquals(
                String.join("\n", expected),
                section.lines().filter(line -> line.startsWith("| `")).collect(Collectors.joining("\n")));
    }

    /** A problem's alert has the name of its runbook, with these exceptions. */
    private static Optional<String> alertOf(Reason reason) {
        if (WITHOUT_ALERT.contains(reason)) {
            return Optional.empty();
        }
        return Optional.of(reason == Reason.FAILOVER_PAUSED ? "BrokerGroupWithoutMaster" : reason.runbook());
    }

    private static List<Rule> rules() throws IOException {
        return Stream.of(read("conf/prometheus/rules.yml").split("- alert: ", -1))
                .skip(1)
                .map(text -> new Rule(find("(\\w+)", text), text))
                .toList();
    }

    private static Set<Reason> reportedBy(Rule rule) {
        return those(reason -> alertOf(reason).equals(Optional.of(rule.name())));
    }

    private static Set<Reason> those(Predicate<Reason> wanted) {
        return Stream.of(Reason.values()).filter(wanted).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Fails for a code that is no problem. */
    private static Set<Reason> selected(String queries) {
        return SELECTOR.matcher(queries)
                .results()
                .flatMap(selector -> Stream.of(selector.group(1).split("\\|", -1)))
                .map(Reason::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String find(String regex, String text) {
        Matcher found = Pattern.compile(regex).matcher(text);
        assertTrue(found.find(), regex);
        return found.group(1);
    }

    private static String read(String path) throws IOException {
        return Files.readString(Path.of("..", path));
    }
}
