package io.mqcontroller.it.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the published tables show the figures of {@code benchmarks/results}, and with {@code -Drewrite} writes them there. A page keeps
 * the first cell of each row, which is translated.
 */
@NullMarked
class PublishedFiguresTest {
    private static final String OURS = "mqcontroller with the agent";
    private static final String ROCKETMQ = "Apache's controller";
    private static final String KILL = "the master is killed";
    private static final String RATIO = "ratio of the median pauses";
    private static final List<String> EVENTS = List.of(
            "a slave hangs",
            "switchover",
            KILL,
            "the master hangs",
            "the master's machine is lost",
            "the master's machine is lost with the leader");
    private static final List<String> HARDER_CASES =
            List.of(KILL + ", and its successor is new", "a large master is killed");
    private static final List<String> STEPS =
            List.of("all-ack", "three-replicas", "recommended", "tls", "acl", "secured");
    private static final String CORE_SHARE = "CPU, % of a core";
    private static final String NOT_MEASURED = "–";

    private final List<Map<String, String>> pauses = read("pauses", "lost-machine");
    private final List<Map<String, String>> harderCases = read("harder-cases");
    private final List<Map<String, String>> steps = read("steps");
    private final List<Map<String, String>> agent = read("agent");

    PublishedFiguresTest() throws IOException {}

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "README.zh-CN.md"})
    void aReadmeHasTheMedianPauses(String page) throws IOException {
        check(
                page,
                EVENTS.stream()
                        .map(event -> cells(
                                ofEvent(pauses, OURS, event, "median pause", "failed sends"),
                                ofEvent(pauses, ROCKETMQ, event, "median pause", "failed sends"),
                                find(of(OURS, pauses), Map.of("event", event), RATIO).stream())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/performance.md", "docs/zh-CN/performance.md"})
    void thePerformancePageHasThePausesAndTheCosts(String page) throws IOException {
        Stream<List<String>> events = EVENTS.stream()
                .map(event -> cells(
                        ofEvent(pauses, OURS, event, "median pause", "worst pause", "worst delay", "failed sends"),
                        ofEvent(pauses, ROCKETMQ, event, "median pause", "worst delay", "failed sends"),
                        ratioWithSpread(pauses, event)));
        Stream<List<String>> harder = HARDER_CASES.stream()
                .map(event -> cells(
                        ofEvent(harderCases, OURS, event, "median pause", "failed sends"),
                        ofEvent(harderCases, OURS, KILL, "median pause"),
                        ratioWithSpread(harderCases, event)));
        Stream<List<String>> costs = STEPS.stream()
                .map(row -> Stream.of("messages/s", "p50 ms", "CPU µs/message")
                        .map(metric -> ofRow(steps, row, metric, "agent"))
                        .toList());
        Stream<List<String>> ratios = Stream.of(
                underFullLoad("recommended"),
                underFullLoad("secured"),
                atFixedRate("secured-100", ratio("secured-100", "p99 ms")),
                atFixedRate("idle", NOT_MEASURED));
        check(page, Stream.of(events, harder, costs, ratios).flatMap(table -> table));
    }

    /** @param figures the cells after the first, for each row of the tables whose second column is right-aligned */
    private static void check(String page, Stream<List<String>> figures) throws IOException {
        Path file = Checkout.root().resolve(page);
        Iterator<List<String>> rows = figures.iterator();
        List<String> expected = new ArrayList<>();
        boolean inTable = false;
        for (String line : Files.readAllLines(file)) {
            inTable &= line.startsWith("|");
            expected.add(inTable ? "| " + cellsOf(line).get(0) + " | " + String.join(" | ", rows.next()) + " |" : line);
            inTable |= line.startsWith("| --- | ---: |");
        }
        if (Boolean.getBoolean("rewrite")) {
            Files.write(file, expected);
        }
        assertFalse(rows.hasNext(), page + " lacks a row");
        assertEquals(
                expected, Files.readAllLines(file), "run this test with -Drewrite to bring " + page + " up to date");
    }

    private static List<String> cells(Stream<String> ours, Stream<String> theirs, Stream<String> ratio) {
        return Stream.of(ours, theirs, ratio).flatMap(part -> part).toList();
    }

    private static List<Map<String, String>> of(String system, List<Map<String, String>> result) {
        return result.stream()
                .filter(row -> row.getOrDefault("cluster", "").startsWith(system + ","))
                .toList();
    }

    private static Stream<String> ofEvent(
            List<Map<String, String>> result, String system, String event, String... columns) {
        return Stream.of(columns)
                .map(column -> find(of(system, result), Map.of("event", event), column)
                        .orElseThrow(() -> new AssertionError("the results have no " + column + " of " + event)));
    }

    private static Stream<String> ratioWithSpread(List<Map<String, String>> result, String event) {
        return of(OURS, result).stream()
                .filter(row -> event.equals(row.get("event")) && row.containsKey(RATIO))
                .map(row -> row.get(RATIO) + " (" + row.get("lowest of a round") + "–" + row.get("highest of a round")
                        + ")");
    }

    private List<String> underFullLoad(String row) {
        return Stream.of("messages/s", "CPU µs/message", "wake-ups/message", "p99 ms")
                .map(metric -> ratio(row, metric))
                .toList();
    }

    private List<String> atFixedRate(String row, String latency) {
        return List.of(NOT_MEASURED, ratio(row, CORE_SHARE), ratio(row, "wake-ups/s"), latency);
    }

    private String ratio(String row, String metric) {
        return ofRow(agent, row, metric, "agent ÷ unmodified").replaceFirst("×.*", "");
    }

    private static String ofRow(List<Map<String, String>> result, String row, String metric, String column) {
        return find(result, Map.of("row", row, "metric", metric), column)
                .orElseThrow(() -> new AssertionError("the results have no " + metric + " of " + row));
    }

    private static Optional<String> find(List<Map<String, String>> result, Map<String, String> key, String column) {
        return result.stream()
                .filter(row -> row.entrySet().containsAll(key.entrySet()))
                .flatMap(row -> Stream.ofNullable(row.get(column)))
                .findFirst();
    }

    /** The rows of all tables in these results, each by the headings of its table. */
    private static List<Map<String, String>> read(String... names) throws IOException {
        List<String> blocks = new ArrayList<>();
        for (String name : names) {
            Path file = Checkout.root().resolve("benchmarks/results/" + name + ".md");
            blocks.addAll(List.of(Files.readString(file).split("\n\n", -1)));
        }
        List<Map<String, String>> rows = new ArrayList<>();
        for (String block : blocks) {
            List<List<String>> table = block.lines()
                    .filter(line -> line.startsWith("|"))
                    .map(PublishedFiguresTest::cellsOf)
                    .toList();
            table.stream()
                    .skip(2)
                    .forEach(cells -> rows.add(IntStream.range(0, cells.size())
                            .boxed()
                            .collect(Collectors.toMap(table.get(0)::get, cells::get))));
        }
        return rows;
    }

    private static List<String> cellsOf(String line) {
        return Stream.of(line.substring(1, line.length() - 1).split("\\|", -1))
                .map(String::strip)
                .toList();
    }
}
