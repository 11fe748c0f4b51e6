package io.mqcontroller.benchmark.datapath;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Prints each sample as it arrives, and keeps the tables of the rows and of the warm-up. */
final class Report {
    private static final long START_NANOS = System.nanoTime();

    private final Comparison rows;
    private final Comparison warmUp;

    Report(List<Side> sides) {
        rows = new Comparison(sides, EnumSet.range(Metric.THROUGHPUT, Metric.EVICTIONS));
        warmUp = new Comparison(
                sides, Set.of(Metric.THROUGHPUT, Metric.FAILED, Metric.JIT_SHARE, Metric.CPU_WITHOUT_JIT));
    }

    static void progress(String text) {
        System.err.printf(Locale.ROOT, "%6.1f s  %s%n", (System.nanoTime() - START_NANOS) / 1e9, text);
    }

    void add(Row row, int round, Side side, Map<Metric, Double> figures) {
        progress(rows.add(row.toString(), round, side, figures));
    }

    void addWarmUp(String interval, Side side, Map<Metric, Double> figures) {
        progress(warmUp.add(interval, 1, side, figures));
    }

    void addEvictions(String row, Side side, int count) {
        rows.add(row, 0, side, Map.of(Metric.EVICTIONS, (double) count));
        progress(row + " " + side + ": " + count + " " + Metric.EVICTIONS);
    }

    /** Prints whether the two builds of the agent measure as equal, and returns that. */
    boolean areBuildsEqual(double withinPercent) {
        List<String> differences = rows.differences(Side.BESIDE, Side.AGENT, withinPercent);
        progress("beside and agent " + (differences.isEmpty() ? "are equal" : "differ: " + differences));
        return differences.isEmpty();
    }

    String markdown() {
        return warmUp.markdown() + "\n" + rows.markdown();
    }
}
