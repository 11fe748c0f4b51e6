package io.mqcontroller.benchmark.compare;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** Collects the runs, and renders their medians and their worst figures as Markdown. */
final class DisruptionTable {
    private record Run(ComparedSystem system, ComparedEvent event, Disruption disruption) {}

    private final int plannedRuns;
    /** Read by the shutdown hook of an interrupted run, as are the remarks. */
    private final List<Run> runs = new CopyOnWriteArrayList<>();

    private final List<String> remarks = new CopyOnWriteArrayList<>();

    DisruptionTable(int plannedRuns) {
        this.plannedRuns = plannedRuns;
    }

    void add(ComparedSystem system, ComparedEvent event, Disruption disruption) {
        runs.add(new Run(system, event, disruption));
    }

    void remark(ComparedSystem system, String text) {
        remarks.add("- " + system.title + ": " + text + "\n");
    }

    String markdown() {
        return table("median", sorted -> (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0)
                + table("worst", sorted -> (double) sorted[sorted.length - 1])
                + String.join("", remarks);
    }

    private String table(String title, ToDoubleFunction<long[]> statistic) {
        if (runs.isEmpty()) {
            return "";
        }
        List<ComparedSystem> systems = runs.stream().map(Run::system).distinct().toList();
        StringBuilder text =
                new StringBuilder("| pause, consumer's delay, failed sends (" + title + " of " + plannedRuns + ") |");
        systems.forEach(system -> text.append(' ').append(system.title).append(" |"));
        text.append("\n| --- |").append(" ---: |".repeat(systems.size()));
        runs.stream().map(Run::event).distinct().sorted().forEach(event -> {
            text.append("\n| ").append(event.title).append(" |");
            systems.forEach(system ->
                    text.append(' ').append(cell(system, event, statistic)).append(" |"));
        });
        return text.append("\n\n").toString();
    }

    private String cell(ComparedSystem system, ComparedEvent event, ToDoubleFunction<long[]> statistic) {
        List<Disruption> measured = runs.stream()
                .filter(run -> run.system == system && run.event == event)
                .map(Run::disruption)
                .toList();
        if (measured.isEmpty()) {
            return "not run";
        }
        ToDoubleFunction<ToLongFunction<Disruption>> of = figure -> statistic.applyAsDouble(
                measured.stream().mapToLong(figure).sorted().toArray());
        return String.format(
                Locale.ROOT,
                "%.2f s, %.2f s, %.0f%s",
                of.applyAsDouble(Disruption::pauseMs) / 1_000,
                of.applyAsDouble(Disruption::delayMs) / 1_000,
                of.applyAsDouble(Disruption::failedSends),
                measured.size() == plannedRuns ? "" : " (" + measured.size() + " of " + plannedRuns + " runs)");
    }
}
