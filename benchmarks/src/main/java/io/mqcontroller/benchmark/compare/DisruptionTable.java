package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.recovery.CpuUsage;
import io.mqcontroller.it.recovery.Disruption;
import java.util.DoubleSummaryStatistics;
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
import java.util.stream.Stream;

/** Collects the runs, and renders their medians and their worst figures as Markdown. */
final class DisruptionTable {

    record Run(Column column, ComparedEvent event, int round, CpuUsage before, Disruption disruption) {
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

    private record StepTime(Column column, ComparedEvent event, PauseStep step, long ms) {}

    /** Read by the shutdown hook of an interrupted run, as are the other lists. */
    private final List<Run> runs = new CopyOnWriteArrayList<>();

    private final List<Figure> figures = new CopyOnWriteArrayList<>();
    private final List<StepTime> steps = new CopyOnWriteArrayList<>();
    private final List<String> remarks = new CopyOnWriteArrayList<>();

    void add(Run run) {
        runs.add(run);
    }

    void addStep(Column column, ComparedEvent event, PauseStep step, long ms) {
        steps.add(new StepTime(column, event, step, ms));
    }

    /** Adds a sample to the table of usage, starts and other figures. NaN stands for an unknown one. */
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
                + ratios()
                + (steps.isEmpty()
                        ? ""
                        : byEvent(
                                Stream.of(PauseStep.values())
                                        .map(step -> step.title + ", ms")
                                        .collect(Collectors.joining(" | ")),
                                this::medianSteps))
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

    /** Divides our pause by that of each other system under the same load, and the pause of a harder case by its baseline's. */
    private String ratios() {
        StringBuilder rows = new StringBuilder();
        List<Column> columns = runs.stream().map(Run::column).distinct().toList();
        for (ComparedEvent event : ComparedEvent.values()) {
            for (Column column : columns) {
                for (Column peer : columns) {
                    if (column.isOursBeside(peer)) {
                        rows.append(ratio(runsOf(column, event), peer.system().title, runsOf(peer, event)));
                    }
                }
                event.baseline()
                        .ifPresent(baseline ->
                                rows.append(ratio(runsOf(column, event), baseline.title, runsOf(column, baseline))));
            }
        }
        return rows.isEmpty()
                ? ""
                : "| event | cluster | divided by | ratio of the median pauses | lowest of a round | highest of a round |\n"
                        + "| --- | --- | --- | ---: | ---: | ---: |\n" + rows + "\n";
    }

    private List<Run> runsOf(Column column, ComparedEvent event) {
        return runs.stream()
                .filter(run -> run.column.equals(column) && run.event == event)
                .toList();
    }

    /** Counts only the rounds that both sides have completed. */
    private static String ratio(List<Run> dividends, String divisor, List<Run> divisors) {
        List<Run> ours = inRoundsOf(divisors, dividends);
        List<Run> theirs = inRoundsOf(dividends, divisors);
        if (ours.isEmpty()) {
            return "";
        }
        DoubleSummaryStatistics rounds = new DoubleSummaryStatistics();
        for (int i = 0; i < ours.size(); i++) {
            rounds.accept((double) ours.get(i).disruption.pauseMs()
                    / (double) theirs.get(i).disruption.pauseMs());
        }
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %.2f | %.2f | %.2f |\n",
                ours.getFirst().event.title,
                ours.getFirst().column.title(),
                divisor,
                medianOf(values(ours, Disruption::pauseMs)) / medianOf(values(theirs, Disruption::pauseMs)),
                rounds.getMin(),
                rounds.getMax());
    }

    private static List<Run> inRoundsOf(List<Run> others, List<Run> own) {
        return own.stream()
                .filter(run -> others.stream().anyMatch(other -> other.round == run.round))
                .toList();
    }

    private List<String> medianSteps(List<Run> row) {
        Run first = row.getFirst();
        return Stream.of(PauseStep.values())
                .map(wanted -> steps.stream()
                        .filter(step ->
                                step.column.equals(first.column) && step.event == first.event && step.step == wanted)
                        .mapToLong(StepTime::ms)
                        .toArray())
                .map(ms -> ms.length == 0 ? "–" : Long.toString(Math.round(medianOf(LongStream.of(ms)))))
                .toList();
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
        if (sorted.length == 0) {
            return "not run";
        }
        return Double.isNaN(median(sorted))
                ? "unknown"
                : String.format(Locale.ROOT, sorted[0] < 100 ? "%.2f" : "%.0f", median(sorted));
    }
}
