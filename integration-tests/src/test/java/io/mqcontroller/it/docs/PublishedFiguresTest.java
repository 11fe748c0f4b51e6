package io.mqcontroller.it.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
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
    private static final List<String> EVENTS =
            List.of("a slave hangs", "switchover", "the master is killed", "the master hangs");

    private final List<Map<String, String>> ours = read("pauses");
    private final List<Map<String, String>> rocketMq = Stream.of(read("rocketmq"), read("rocketmq-slave"))
            .flatMap(List::stream)
            .toList();

    PublishedFiguresTest() throws IOException {}

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "README.zh-CN.md"})
    void aReadmeHasTheMedianPauses(String page) throws IOException {
        check(page, EVENTS.stream().map(event -> Stream.of(ours, rocketMq)
                .flatMap(system ->
                        Stream.of(seconds(system, event, "median pause"), ofEvent(system, event, "failed sends")))
                .toList()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/performance.md", "docs/zh-CN/performance.md"})
    void thePerformancePageHasThePauses(String page) throws IOException {
        Stream<List<String>> pauses = EVENTS.stream()
                .map(event -> List.of(
                        seconds(ours, event, "median pause"),
                        seconds(ours, event, "worst pause"),
                        seconds(ours, event, "worst delay"),
                        ofEvent(ours, event, "failed sends"),
                        seconds(rocketMq, event, "median pause"),
                        seconds(rocketMq, event, "worst delay"),
                        ofEvent(rocketMq, event, "failed sends")));
        check(page, pauses);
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

    private static String seconds(List<Map<String, String>> result, String event, String column) {
        return new BigDecimal(ofEvent(result, event, column))
                .setScale(1, RoundingMode.HALF_UP)
                .toString();
    }

    private static String ofEvent(List<Map<String, String>> result, String event, String column) {
        return result.stream()
                .filter(row -> event.equals(row.get("event")))
                .flatMap(row -> Stream.ofNullable(row.get(column)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the results have no " + column + " of " + event));
    }

    /** The rows of all tables in a result, each by the headings of its table. */
    private static List<Map<String, String>> read(String name) throws IOException {
        List<Map<String, String>> rows = new ArrayList<>();
        for (String block : Files.readString(Checkout.root().resolve("benchmarks/results/" + name + ".md"))
                .split("\n\n", -1)) {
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
