package io.mqcontroller.benchmark.datapath;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static final List<Side> SIDES = List.of(Side.UNMODIFIED, Side.AGENT);

    private final Comparison comparison = new Comparison(SIDES, Set.of(Metric.THROUGHPUT, Metric.FAILED));

    @Test
    void ratioIsTheMedianOfThePairsAndNotTheRatioOfTheMedians() {
        add(Side.UNMODIFIED, Metric.THROUGHPUT, 1_000, 2_000, 4_000);
        add(Side.AGENT, Metric.THROUGHPUT, 1_500, 1_000, 8_000);

        assertEquals("""
                | row | metric | unmodified | agent | agent ÷ unmodified |
                | --- | --- | ---: | ---: | ---: |
                | base | messages/s | 2,000 | 1,500 | 1.50× (0.50 to 2.00) |
                """, comparison.markdown());
    }

    @Test
    void interruptedRoundHasNoRatio() {
        add(Side.AGENT, Metric.THROUGHPUT, 200, 400);
        assertEquals(List.of("| base | messages/s | – | 300 | – |"), body());

        add(Side.UNMODIFIED, Metric.THROUGHPUT, 100);
        assertEquals(List.of("| base | messages/s | 100 | 300 | 2.00× |"), body());
    }

    @Test
    void twoSidesDifferIfAMedianRatioIsOutsideTheToleranceInEitherDirection() {
        add(Side.UNMODIFIED, Metric.THROUGHPUT, 100, 100, 100);
        add(Side.AGENT, Metric.THROUGHPUT, 50, 110, 200);
        assertEquals(List.of(), comparison.differences(Side.AGENT, Side.UNMODIFIED, 15));

        add(Side.UNMODIFIED, Metric.CPU, 100);
        add(Side.AGENT, Metric.CPU, 86);
        assertEquals(List.of("base, CPU µs/message: 0.86×"), comparison.differences(Side.AGENT, Side.UNMODIFIED, 15));
    }

    @Test
    void failedSendsAreSummed() {
        add(Side.AGENT, Metric.FAILED, 1, 1, 40);

        assertEquals(List.of("| base | failed sends | 0 | 42 | – |"), body());
    }

    @Test
    void evictionsAreShownEvenIfThereWereNone() {
        Report report = new Report(SIDES);
        SIDES.forEach(side -> report.addEvictions("quiet", side, 0));
        report.addEvictions("loaded", Side.UNMODIFIED, 1);
        report.addEvictions("loaded", Side.AGENT, 2);

        assertEquals(
                List.of("| quiet | evictions | 0 | 0 | – |", "| loaded | evictions | 1 | 2 | – |"),
                report.markdown().strip().lines().skip(2).toList());
    }

    @Test
    void sampleLineHasTheFiguresThatTheTableOmits() {
        assertEquals(
                "base #3 agent: 12.5 JIT % of CPU",
                comparison.add("base", 3, Side.AGENT, Map.of(Metric.JIT_SHARE, 12.5)));
        assertEquals(List.of(), body());
    }

    @Test
    void sidesTakeTurnsToGoFirst() {
        assertEquals(SIDES, Side.inTurn(SIDES, 1));
        assertEquals(List.of(Side.AGENT, Side.UNMODIFIED), Side.inTurn(SIDES, 2));
    }

    private void add(Side side, Metric metric, double... rounds) {
        for (int i = 0; i < rounds.length; i++) {
            comparison.add("base", i + 1, side, Map.of(metric, rounds[i]));
        }
    }

    private List<String> body() {
        return comparison.markdown().lines().skip(2).toList();
    }
}
