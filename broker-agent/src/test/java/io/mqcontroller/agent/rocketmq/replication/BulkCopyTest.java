package io.mqcontroller.agent.rocketmq.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BulkCopyTest {
    private static final long MIB = 1 << 20;
    private static final long BEGIN = 5L << 40;
    private static final long END = BEGIN + 60_000 * MIB;

    private final BulkCopy copy = BulkCopy.of(BEGIN, END, 0).orElseThrow();

    @Test
    void aBacklogIsCopiedAtTheRateAndReportsItsProgressInSteps() {
        Set<String> reports = new LinkedHashSet<>();
        long nowMs = 0;
        for (long end = BEGIN; end < END; end += MIB / 4) {
            nowMs += copy.pauseMs(end, 100 * MIB, nowMs);
            reports.add(copy.progress().orElseThrow());
        }

        assertEquals(600, Math.round(nowMs / 1_000.0));
        assertEquals(21, reports.size());
        assertTrue(
                reports.contains("it is copying its master's commit log: 50% of 60000 MiB, about 5 min remain"),
                reports.toString());
    }

    @Test
    void newerMessagesAndASmallBacklogAreNotLimited() {
        assertEquals(0, copy.pauseMs(END, 1, 0));
        assertEquals(Optional.empty(), copy.progress());
        assertEquals(Optional.empty(), BulkCopy.of(BEGIN, BEGIN + BulkCopy.MIN_BYTES - 1, 0));
    }

    @Test
    void aStallIsNotMadeUpForInOneBurst() {
        assertEquals(9_000, copy.pauseMs(BEGIN + 1_000 * MIB, 100 * MIB, 60_000));
    }
}
