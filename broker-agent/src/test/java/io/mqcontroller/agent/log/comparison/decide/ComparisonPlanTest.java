package io.mqcontroller.agent.log.comparison.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.LogOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComparisonPlanTest {
    private static final long MEGABYTE = 1 << 20;
    private static final ComparisonPlan.Pace PACE =
            new ComparisonPlan.Pace(2 * MEGABYTE, 64 * MEGABYTE, MEGABYTE, 60_000);

    private long nowMs = 1_000;
    private ByteRange log = new ByteRange(0, 10 * MEGABYTE);

    /** All parts that are compared until then. */
    private List<ByteRange> runUntil(ComparisonPlan plan, long endMs) {
        List<ByteRange> parts = new ArrayList<>();
        while (nowMs < endMs) {
            Optional<ByteRange> part = plan.next(nowMs, log);
            part.ifPresent(one -> {
                parts.add(one);
                plan.done(nowMs, one);
            });
            nowMs = Math.max(nowMs, Math.min(endMs, plan.dueMs()));
        }
        return parts;
    }

    @Test
    void theWholeLogIsComparedAtItsPaceAndThenAgain() {
        ComparisonPlan plan = new ComparisonPlan(PACE, 0);
        List<ByteRange> first = runUntil(plan, 1_000 + 5_000);
        assertEquals(10, first.size());
        assertEquals(new ByteRange(0, MEGABYTE), first.get(0));
        assertEquals(log.to(), first.get(9).to());
        assertEquals(Optional.of(500L), plan.wholePassMsAgo(nowMs));
        assertEquals(List.of(), runUntil(plan, 1_000 + 60_000), "a small log rests");
        assertEquals(new ByteRange(0, MEGABYTE), runUntil(plan, 1_000 + 60_001).get(0));
    }

    @Test
    void aTerabyteIsComparedWithinAWeek() {
        log = new ByteRange(0, 1_000_000_000_000L);
        long parts = log.length() / PACE.partBytes();
        long partMs = PACE.partBytes() * 1_000 / PACE.bytesPerSecond();
        assertTrue(parts * partMs < 7 * 24 * 3_600_000L, parts * partMs + " ms");
    }

    @Test
    void anInterruptedPassGoesOnAndTheNextOneFollowsAtOnce() {
        ComparisonPlan plan = new ComparisonPlan(PACE, 8 * MEGABYTE);
        List<ByteRange> parts = runUntil(plan, 1_000 + 6_000);
        assertEquals(8 * MEGABYTE, parts.get(0).from());
        assertEquals(0, parts.get(2).from());
        assertEquals(12, parts.size());
    }

    @Test
    void theNewestPartIsComparedFirstAndFasterWhenAReplicaHasJoined() {
        log = new ByteRange(0, 1_000 * MEGABYTE);
        ComparisonPlan plan = new ComparisonPlan(PACE, 3 * MEGABYTE);
        plan.onJoined(nowMs);
        List<ByteRange> parts = runUntil(plan, 1_000 + 1_000);
        assertEquals(log.to() - ComparisonPlan.JOIN_BYTES, parts.get(0).from());
        assertEquals(log.to(), parts.get(63).to());
        assertEquals(3 * MEGABYTE, parts.get(64).from());
    }

    @Test
    void anOrderComesBeforeAllAndIsCarriedOutOnce() {
        ComparisonPlan plan = new ComparisonPlan(PACE, 0);
        runUntil(plan, 1_000 + 1_000);
        plan.onOrder(LogOrder.newBuilder().setOrder(7).build(), nowMs);
        plan.onOrder(LogOrder.newBuilder().setOrder(7).build(), nowMs);
        assertEquals(0, plan.orderDone());
        List<ByteRange> parts = runUntil(plan, nowMs + 150);
        assertEquals(new ByteRange(0, MEGABYTE), parts.get(0));
        assertEquals(7, plan.orderDone());
        plan.onOrder(LogOrder.newBuilder().setOrder(7).build(), nowMs);
        assertEquals(2 * MEGABYTE, plan.next(nowMs + 1_000, log).orElseThrow().from(), "the background goes on");
    }

    @Test
    void anOrderOverNothingIsDone() {
        log = ByteRange.NONE;
        ComparisonPlan plan = new ComparisonPlan(PACE, 0);
        plan.onOrder(LogOrder.newBuilder().setOrder(1).build(), nowMs);
        assertEquals(Optional.empty(), plan.next(nowMs, log));
        assertEquals(1, plan.orderDone());
    }

    @Test
    void whatHasExpiredMeanwhileIsLeftOut() {
        ComparisonPlan plan = new ComparisonPlan(PACE, 0);
        runUntil(plan, 1_000 + 1_000);
        log = new ByteRange(5 * MEGABYTE, 10 * MEGABYTE);
        assertEquals(5 * MEGABYTE, plan.next(nowMs + 1_000, log).orElseThrow().from());
        log = new ByteRange(5 * MEGABYTE, 6 * MEGABYTE + 10);
        plan.done(nowMs + 1_000, new ByteRange(5 * MEGABYTE, 6 * MEGABYTE));
        assertEquals(10, plan.next(nowMs + 2_000, log).orElseThrow().length(), "the last part is short");
    }

    /** The log grows five times faster than the pass, and keeps 100 s. */
    private List<ByteRange> growFor(ComparisonPlan plan, int seconds) {
        List<ByteRange> parts = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            long end = log.to() + 10 * MEGABYTE;
            log = new ByteRange(Math.max(0, end - 1_000 * MEGABYTE), end);
            parts.addAll(runUntil(plan, nowMs + 1_000));
        }
        return parts;
    }

    @Test
    void newDataIsComparedFirstHoweverFastTheLogGrows() {
        ComparisonPlan plan = new ComparisonPlan(PACE, 0);
        growFor(plan, 300);
        long end = log.to();

        assertEquals(end, growFor(plan, 1).get(0).from());
        assertTrue(
                plan.comparedBytes() < plan.totalBytes() / 2,
                "new data is read from the page cache, not from the disk");
    }

    @Test
    void aPassThatExpiryOvertakesMovesToYoungerDataAndIsNotCalledWhole() {
        ComparisonPlan plan = new ComparisonPlan(PACE, 0);
        log = new ByteRange(0, 1_000 * MEGABYTE);
        growFor(plan, 10);

        assertTrue(plan.position() > log.from() + 100 * MEGABYTE);
        runUntil(plan, nowMs + 400_000);
        assertEquals(Optional.empty(), plan.wholePassMsAgo(nowMs));
    }

    @Test
    void aCopyThatOutrunsTheComparisonIsLeftToThePass() {
        ComparisonPlan plan = new ComparisonPlan(PACE, 0);
        runUntil(plan, 1_000 + 1_000);
        log = new ByteRange(0, 2 * ComparisonPlan.MAX_NEW_BYTES);

        assertEquals(2, runUntil(plan, nowMs + 1_000).size());
        assertEquals(4 * MEGABYTE, plan.comparedBytes());
    }

    @Test
    void aPartThatIsNotDoneIsNamedAgain() {
        ComparisonPlan plan = new ComparisonPlan(PACE, 0);
        assertEquals(plan.next(nowMs, log), plan.next(nowMs + 1, log));
    }
}
