package io.mqcontroller.it.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats reports as a Markdown table. Events with the same name share a row, with the median and the maximum of each time, and the sum
 * of each count.
 */
public final class EventTable {
    private EventTable() {}

    public static String of(List<EventReport> reports) {
        List<String> head = new ArrayList<>(List.of("event", "runs", "sends", "pause of sends"));
        Stream.of(Delay.values()).forEach(delay -> head.add(delay + " delay"));
        Rule.DELIVERY.forEach(rule -> head.add(rule.toString()));
        StringBuilder table = new StringBuilder(line(head) + "|---|" + "---:|".repeat(head.size() - 1) + "\n");
        reports.stream()
                .collect(
                        Collectors.groupingBy(report -> report.event().name(), LinkedHashMap::new, Collectors.toList()))
                .forEach((name, runs) -> table.append(row(name, runs)));
        return table.toString();
    }

    private static String row(String name, List<EventReport> runs) {
        List<String> cells = new ArrayList<>(List.of(name, Integer.toString(runs.size())));
        cells.add(Integer.toString(runs.stream().mapToInt(EventReport::sends).sum()));
        cells.add(times(runs.stream().map(EventReport::pauseMs)));
        for (Delay delay : Delay.values()) {
            cells.add(times(runs.stream()
                    .flatMap(run -> Stream.ofNullable(run.delaysMs().get(delay)))));
        }
        for (Rule rule : Rule.DELIVERY) {
            cells.add(Long.toString(
                    runs.stream().mapToLong(run -> run.count(rule)).sum()));
        }
        return line(cells);
    }

    private static String times(Stream<Long> timesMs) {
        List<Long> sorted = timesMs.sorted().toList();
        if (sorted.isEmpty()) {
            return "-";
        }
        double medianMs = (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2.0;
        String median = String.format(Locale.ROOT, "%.2f s", medianMs / 1_000);
        return sorted.size() == 1
                ? median
                : String.format(Locale.ROOT, "%s (%.2f)", median, sorted.get(sorted.size() - 1) / 1_000.0);
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
