package io.mqcontroller.benchmark.compare;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** Collects the runs, and renders their medians and their worst figures as Markdown. */
final class DisruptionTable {

    private record Run(Column column, ComparedEvent event, Disruption disruption) {}

    private record Figure(Column column, String row, double value) {}

    private final int plannedRuns;

    /** Read by the shutdown hook of an interrupted run, as are the other lists. */
    private final List<Run> runs = new CopyOnWriteArrayList<>();

    private final List<Figure> figures = new CopyOnWriteArrayList<>();
    private final List<String> remarks = new CopyOnWriteArrayList<>();

    DisruptionTable(int plannedRuns) {
        this.plannedRuns = plannedRuns;
    }

    void add(Column column, ComparedEvent event, Disruption disruption) {
        runs.add(new Run(column, event, disruption));
    }

    /** Adds a sample to the table of phases, starts and idle usage. */
    void addFigure(Column column, String row, double value) {
        figures.add(new Figure(column, row, value));
    }

    void remark(Column column, String text) {
        remarks.add("- " + column.title() + ": " + text + "\n");
    }

    String markdown() {
        return disruptions("median", DisruptionTable::median)
                + disruptions("worst", sorted -> sorted[sorted.length - 1])
                + table("median", figures.stream().map(Figure::row).distinct().toList(), this::figureCell)
                + String.join("", remarks);
    }

    private static double median(double[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private String disruptions(String title, ToDoubleFunction<double[]> statistic) {
        return table(
                "pause, consumer's delay, failed sends (" + title + " of " + plannedRuns + ")",
                runs.stream()
                        .map(Run::event)
                        .distinct()
                        .sorted()
                        .map(event -> event.title)
                        .toList(),
                (column, event) -> disruptionCell(column, event, statistic));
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

    private String disruptionCell(Column column, String event, ToDoubleFunction<double[]> statistic) {
        List<Disruption> measured = runs.stream()
                .filter(run -> run.column.equals(column) && run.event.title.equals(event))
                .map(Run::disruption)
                .toList();
        if (measured.isEmpty()) {
            return "not run";
        }
        ToDoubleFunction<ToLongFunction<Disruption>> of = figure -> statistic.applyAsDouble(
                measured.stream().mapToLong(figure).sorted().asDoubleStream().toArray());
        return String.format(
                Locale.ROOT,
                "%.2f s, %.2f s, %.0f%s",
                of.applyAsDouble(Disruption::pauseMs) / 1_000,
                of.applyAsDouble(Disruption::delayMs) / 1_000,
                of.applyAsDouble(Disruption::failedSends),
                measured.size() == plannedRuns ? "" : " (" + measured.size() + " of " + plannedRuns + " runs)");
    }
}
