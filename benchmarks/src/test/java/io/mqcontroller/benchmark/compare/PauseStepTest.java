package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.benchmark.compare.PauseLog.Line;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PauseStepTest {
    @Test
    void splitsOurPauseAtTheLinesOfTheControllerAndTheSuccessor() {
        List<Line> lines = List.of(
                new Line(1_100, "n0", "EndedBrokers event=master_ended group=a broker=1"),
                new Line(1_105, "n0", "ControllerCore event=replica_dead group=a broker=1"),
                new Line(1_120, "n0", "ControllerCore event=master_changed group=a master=2 masterEpoch=2"),
                new Line(1_130, "broker-1", "Master transfer data to slave 3"),
                new Line(1_140, "broker-2", "Change ha to master success, newMasterEpoch:2"),
                new Line(1_150, "broker-2", "agent: STATE: FENCED -> MASTER: switched under epoch 2"),
                new Line(1_190, "broker-2", "Master transfer data to slave 3"));

        assertEquals(
                List.of(100L, 20L, 30L, 40L, 50L),
                List.copyOf(PauseStep.split(lines, "broker-2", 1_000, 1_240).values()));
    }

    /** An unmodified master acknowledges until it learns of its successor, which waits for no slave. */
    @Test
    void aStepBeforeThePauseTakesNoTimeAndOneAfterItIsLeftOut() {
        List<Line> lines = List.of(
                new Line(990, "n0", "Try notify broker a that role changed"),
                new Line(1_060, "broker-2", "Change ha to master success, newMasterEpoch:2"),
                new Line(1_300, "broker-2", "Master transfer data to slave 3"));

        assertEquals(
                Map.of(PauseStep.ELECTION, 0L, PauseStep.PROMOTION, 60L, PauseStep.ACKNOWLEDGEMENT, 180L),
                PauseStep.split(lines, "broker-2", 1_000, 1_240));
    }

    @Test
    void readsTheLinesOfAPauseThatSpansMidnight() {
        long fromMs = Instant.parse("2027-01-01T23:59:59.900Z").toEpochMilli();
        List<String> log = List.of(
                "2027-01-01T23:59:59.899Z before",
                "2027-01-01T23:59:59.950Z first",
                "\tat a stack trace",
                "2027-01-02T00:00:00.100Z second",
                "2027-01-02T00:00:00.500Z after");

        assertEquals(
                List.of(new Line(fromMs + 50, "n0", "first"), new Line(fromMs + 200, "n0", "second")),
                PauseLog.between("n0", log, fromMs, fromMs + 300));
    }
}
