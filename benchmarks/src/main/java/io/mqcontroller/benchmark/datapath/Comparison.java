package io.mqcontroller.benchmark.datapath;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Collects samples, and renders their medians and their ratios to the first side as a Markdown table. */
final class Comparison {
    private record Sample(String row, int round, Side side, Map<Metric, Double> figures) {}

    private final List<Side> sides;
    private final Set<Metric> shown;
    /** Read by the shutdown hook of an interrupted run. */
    private final List<Sample> samples = new CopyOnWriteArrayList<>();

    Comparison(List<Side> sides, Set<Metric> shown) {
        this.sides = sides;
        this.shown = EnumSet.copyOf(shown);
    }

    /** Returns the sample as a line of text, with the figures that the table omits. */
    String add(String row, int round, Side side, Map<Metric, Double> figures) {
        samples.add(new Sample(row, round, side, figures));
        return figures.entrySet().stream()
                .map(figure -> format(figure.getValue()) + " " + figure.getKey())
                .collect(Collectors.joining("; ", row + " #" + round + " " + side + ": ", ""));
    }

    String markdown() {
        if (samples.isEmpty()) {
            return "";
        }
        List<String> header = new ArrayList<>(List.of("row", "metric"));
        sides.forEach(side -> header.add(side.toString()));
        sides.stream().skip(1).forEach(side -> header.add(side + " ÷ " + sides.get(0)));
        StringBuilder table = new StringBuilder(line(header));
        table.append("| --- | --- |")
                .append(" ---: |".repeat(header.size() - 2))
                .append('\n');
        samples.stream()
                .map(Sample::row)
                .distinct()
                .forEach(row -> shown.forEach(metric -> table.append(line(row, metric))));
        return table.toString();
    }

    private String line(String row, Metric metric) {
        List<Map<Integer, Double>> columns =
                sides.stream().map(side -> byRound(row, side, metric)).toList();
        if (columns.stream().allMatch(Map::isEmpty)) {
            return "";
        }
        List<String> cells = new ArrayList<>(List.of(row, metric.toString()));
        columns.forEach(column -> cells.add(summary(metric, List.copyOf(column.values()))));
        columns.stream().skip(1).forEach(column -> cells.add(metric.isCount() ? "–" : ratios(column, columns.get(0))));
        return line(cells);
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private Map<Integer, Double> byRound(String row, Side side, Metric metric) {
        return samples.stream()
                .filter(sample -> sample.row.equals(row) && sample.side == side && sample.figures.containsKey(metric))
                .collect(Collectors.toMap(Sample::round, sample -> sample.figures.get(metric)));
    }

    private static String summary(Metric metric, List<Double> values) {
        if (metric.isCount()) {
            return Long.toString(values.stream().mapToLong(Double::longValue).sum());
        }
        return values.isEmpty() ? "–" : format(median(values));
    }

    /** Names each row's rate and CPU time in which the median ratio of two sides is further from 1 than this, in either direction. */
    List<String> differences(Side one, Side other, double percent) {
        List<String> found = new ArrayList<>();
        for (String row : samples.stream().map(Sample::row).distinct().toList()) {
            for (Metric metric : List.of(Metric.THROUGHPUT, Metric.CPU, Metric.CORE_SHARE)) {
                List<Double> ratios = ratiosByRound(byRound(row, one, metric), byRound(row, other, metric));
                if (!ratios.isEmpty() && Math.max(median(ratios), 1 / median(ratios)) > 1 + percent / 100) {
                    found.add(String.format(Locale.ROOT, "%s, %s: %.2f×", row, metric, median(ratios)));
                }
            }
        }
        return found;
    }

    /** Divides within each round, because the machine's speed changes less within a round than between rounds. */
    private static List<Double> ratiosByRound(Map<Integer, Double> values, Map<Integer, Double> baseline) {
        return values.keySet().stream()
                .filter(round -> baseline.getOrDefault(round, 0.0) > 0)
                .map(round -> values.get(round) / baseline.get(round))
                .toList();
    }

    private static String ratios(Map<Integer, Double> values, Map<Integer, Double> baseline) {
        List<Double> ratios = ratiosByRound(values, baseline);
        return switch (ratios.size()) {
            case 0 -> "–";
            case 1 -> String.format(Locale.ROOT, "%.2f×", ratios.get(0));
            default ->
                String.format(
                        Locale.ROOT,
                        "%.2f× (%.2f to %.2f)",
                        median(ratios),
                        Collections.min(ratios),
                        Collections.max(ratios));
        };
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private static String format(double value) {
        return String.format(
                Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : value >= 1 ? "%.2f" : "%.3f", value);
    }
}
