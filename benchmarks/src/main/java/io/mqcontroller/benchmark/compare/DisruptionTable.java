package io.mqcontroller.benchmark.compare;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/** Collects the runs, and renders their medians and their worst figures as Markdown. */
final class DisruptionTable {

    private record Run(Column column, ComparedEvent event, Disruption disruption) {}

    private record Figure(Column column, String row, double value) {}

    /** Read by the shutdown hook of an interrupted run, as are the other lists. */
    private final List<Run> runs = new CopyOnWriteArrayList<>();

    private final List<Figure> figures = new CopyOnWriteArrayList<>();
    private final List<String> remarks = new CopyOnWriteArrayList<>();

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
        return disruptions()
                + table("median", figures.stream().map(Figure::row).distinct().toList(), this::figureCell)
                + String.join("", remarks);
    }

    private static double median(double[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private String disruptions() {
        StringBuilder text = new StringBuilder(
                "| cluster | event | runs | median pause | worst pause | median delay | worst delay | failed sends in all runs |\n"
                        + "| --- | --- |" + " ---: |".repeat(6) + "\n");
        for (Column column : runs.stream().map(Run::column).distinct().toList()) {
            for (ComparedEvent event : ComparedEvent.values()) {
                List<Disruption> measured = runs.stream()
                        .filter(run -> run.column.equals(column) && run.event == event)
                        .map(Run::disruption)
                        .toList();
                if (!measured.isEmpty()) {
                    text.append(String.format(
                            Locale.ROOT,
                            "| %s | %s | %d | %s | %s | %d |\n",
                            column.title(),
                            event.title,
                            measured.size(),
                            medianAndWorst(measured, Disruption::pauseMs),
                            medianAndWorst(measured, Disruption::delayMs),
                            measured.stream().mapToLong(Disruption::failedSends).sum()));
                }
            }
        }
        return text + "\n";
    }

    private static String medianAndWorst(List<Disruption> measured, ToLongFunction<Disruption> ms) {
        double[] sorted =
                measured.stream().mapToLong(ms).sorted().asDoubleStream().toArray();
        return String.format(Locale.ROOT, "%.2f s | %.2f s", median(sorted) / 1_000, sorted[sorted.length - 1] / 1_000);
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
