package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.proto.controller.WorkProgress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WorkMonitorTest implements AgentListener {
    private static final long MIB = 1 << 20;

    private final List<String> lines = new ArrayList<>();
    private final WorkMonitor monitor = new WorkMonitor(this);
    private long remaining;
    private long nowMs;

    WorkMonitorTest() {
        monitor.watch(Work.COPY_LOG, () -> remaining);
    }

    @Override
    public void info(String message) {
        lines.add(message);
    }

    @Override
    public void warn(String message, Throwable cause) {
        throw new AssertionError(message, cause);
    }

    @Test
    void theEstimateFollowsThePresentSpeed() {
        remaining = 100_000 * MIB;
        run(100, 400);
        run(100, 100);

        WorkProgress progress = monitor.progress().get(0);
        assertEquals(500_000, progress.getRemainingMs());
        assertEquals(
                "copying its master's commit log: 49% of 99600 MiB, about 500 s remain",
                WorkMonitor.describe(progress));
    }

    @Test
    void workThatDoesNotShrinkForAMinuteIsStalled() {
        remaining = 1_000 * MIB;
        run(60, -1);
        assertFalse(monitor.progress().get(0).getStalled());
        run(1, -1);
        assertTrue(monitor.progress().get(0).getStalled());
        assertFalse(monitor.progress().get(0).hasRemainingMs());
    }

    @Test
    void aLagThatOnlyFluctuatesIsStalled() {
        remaining = 1_000 * MIB;
        for (int i = 0; i < 10; i++) {
            run(7, -1);
            run(7, 1);
        }
        assertTrue(monitor.progress().get(0).getStalled());
    }

    @Test
    void aShortStepLeavesNoLineAndALongOneFew() {
        remaining = 4 * MIB;
        run(10, 1);
        assertEquals(List.of(), lines);
        assertEquals(List.of(), monitor.progress());

        remaining = 3_600 * MIB;
        run(3_601, 1);

        assertTrue(lines.size() > 10 && lines.size() < 20, lines::toString);
        assertEquals("the step COPY_LOG has ended after 3598 s", lines.get(lines.size() - 1));
    }

    private void run(int seconds, long mibPerSecond) {
        for (int i = 0; i < seconds; i++) {
            remaining = Math.max(0, remaining - mibPerSecond * MIB);
            nowMs += 1_000;
            monitor.sample(nowMs);
        }
    }
}
