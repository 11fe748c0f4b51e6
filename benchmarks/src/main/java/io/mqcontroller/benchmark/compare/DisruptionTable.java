package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.recovery.CpuUsage;
import io.mqcontroller.it.recovery.Disruption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Collects the runs, and renders their medians and their worst figures as Markdown. */
final class DisruptionTable {

    record Run(Column column, ComparedEvent event, CpuUsage before, Disruption disruption) {
        boolean violatesRequirement() {
            return event.requirement()
                    .filter(required -> !required.holds(disruption, column.rate()))
                    .isPresent();
        }

        @Override
        public String toString() {
            String verdict = violatesRequirement() ? "VIOLATED; " : "holds; ";
            return (event.requirement().isPresent() ? verdict : "") + disruption + "; before: " + before;
        }
    }

    private record Figure(Column column, String row, double value) {}

    /** Read by the shutdown hook of an interrupted run, as are the other lists. */
    private final List<Run> runs = new CopyOnWriteArrayList<>();

    private final List<Figure> figures = new CopyOnWriteArrayList<>();
    private final List<String> remarks = new CopyOnWriteArrayList<>();

    void add(Run run) {
        runs.add(run);
    }

    /** Adds a sample to the table of phases, starts and idle usage. */
    void addFigure(Column column, String row, double value) {
        figures.add(new Figure(column, row, value));
    }

    void remark(Column column, String text) {
        remarks.add("- " + column.title() + ": " + text + "\n");
    }

    String markdown() {
        return byEvent(
                        "median pause | worst pause | median recovery | worst recovery | median delay | worst delay | failed sends",
                        DisruptionTable::times)
                + byEvent(
                        "last failure | sends not made | most connections opened | most closed | silent seconds | CPU before | compilers before | requirement",
                        DisruptionTable::requirement)
                + table("median", figures.stream().map(Figure::row).distinct().toList(), this::figureCell)
                + String.join("", remarks);
    }

    private static double median(double[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** One row for each cluster and event. */
    private String byEvent(String headings, Function<List<Run>, List<String>> cells) {
        Map<String, List<Run>> rows = runs.stream()
                .collect(Collectors.groupingBy(
                        run -> run.event.title + " | " + run.column.title(), LinkedHashMap::new, Collectors.toList()));
        StringBuilder text = new StringBuilder("| event | cluster | runs | " + headings + " |\n| --- | --- | ---: |"
                + " ---: |".repeat(headings.split("\\|").length) + "\n");
        rows.forEach((title, row) ->
                text.append("| " + title + " | " + row.size() + " | " + String.join(" | ", cells.apply(row)) + " |\n"));
        return text + "\n";
    }

    /** A {@code >} marks a recovery time that a run without a recovery makes a lower bound. */
    private static List<String> times(List<Run> row) {
        long unrecovered =
                row.stream().filter(run -> !run.disruption.recovered()).count();
        return List.of(
                seconds(medianOf(values(row, Disruption::pauseMs))),
                seconds((double) worst(row, Disruption::pauseMs)),
                (2 * unrecovered >= row.size() ? ">" : "") + seconds(medianOf(values(row, Disruption::recoveryMs))),
                (unrecovered > 0 ? ">" : "") + seconds((double) worst(row, Disruption::recoveryMs)),
                seconds(medianOf(values(row, Disruption::delayMs))),
                seconds((double) worst(row, Disruption::delayMs)),
                Long.toString(values(row, Disruption::failedSends).sum()));
    }

    private static List<String> requirement(List<Run> row) {
        long violations = row.stream().filter(Run::violatesRequirement).count();
        String verdict = violations == 0 ? "holds" : "violated in " + violations;
        return List.of(
                worst(row, Disruption::failedSends) == 0
                        ? "none"
                        : seconds((double) worst(row, Disruption::lastFailureMs)),
                Long.toString(values(row, Disruption::notMade).sum()),
                Long.toString(worst(row, Disruption::opened)),
                Long.toString(worst(row, Disruption::closed)),
                Long.toString(values(row, Disruption::silentSeconds).sum()),
                Math.round(medianOf(row.stream().mapToLong(run -> run.before.machinePercent()))) + "%",
                Math.round(medianOf(row.stream().mapToLong(run -> run.before.compilersPercent()))) + "%",
                row.get(0).event.requirement().isPresent() ? verdict : "none");
    }

    private static LongStream values(List<Run> row, ToLongFunction<Disruption> figure) {
        return row.stream().map(Run::disruption).mapToLong(figure);
    }

    private static long worst(List<Run> row, ToLongFunction<Disruption> figure) {
        return values(row, figure).max().orElseThrow();
    }

    private static double medianOf(LongStream values) {
        return median(values.sorted().asDoubleStream().toArray());
    }

    private static String seconds(double ms) {
        return String.format(Locale.ROOT, "%.2f", ms / 1_000);
    }

    private String table(String title, List<String> rows, BiFunction<Column, String, String> cell) {
        if (rows.isEmpty()) {
            return "";
        }
        List<Column> columns = runs.stream().map(Run::column).distinct().toList();
        StringBuilder text = new StringBuilder("| " + title + " |");
        columns.forEach(column -> text.append(' ').append(column.title()).append(" |"));
        text.append("\n| --- |").append(" ---: |".repeat(columns.size()));
        for (String row : rows) {
            text.append("\n| ").append(row).append(" |");
            columns.forEach(
                    column -> text.append(' ').append(cell.apply(column, row)).append(" |"));
        }
        return text.append("\n\n").toString();
    }

    private String figureCell(Column column, String row) {
        double[] sorted = figures.stream()
                .filter(figure -> figure.column.equals(column) && figure.row.equals(row))
                .mapToDouble(Figure::value)
                .sorted()
                .toArray();
        return sorted.length == 0
                ? "not run"
                : String.format(Locale.ROOT, sorted[0] < 100 ? "%.2f" : "%.0f", median(sorted));
    }
}
