package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class BulkCopyTest {
    private static final long MIB = 1 << 20;
    private static final long BEGIN = 5L << 40;
    private static final long END = BEGIN + 60_000 * MIB + BulkCopy.MIN_BYTES;

    private final BulkCopy copy = new BulkCopy(BEGIN, END, 0);

    /** What is written during the copy is paced too, and a master that writes faster than the limit is still reached. */
    @ParameterizedTest(name = "{0} MiB are written each second")
    @ValueSource(longs = {0, 20, 300})
    void theLagShrinksAtTheRate(long writtenMib) {
        long nowMs = 0;
        long masterEnd = END;
        for (long end = BEGIN; masterEnd - end >= BulkCopy.MIN_BYTES && nowMs < 3_600_000; end += MIB / 4) {
            nowMs += copy.pauseMs(end, masterEnd, 100 * MIB, nowMs);
            masterEnd = END + nowMs / 1_000 * writtenMib * MIB;
        }

        assertEquals(600, nowMs / 1_000.0, 20);
    }

    @Test
    void aSmallLagIsNotLimited() {
        assertEquals(0, copy.pauseMs(END - BulkCopy.MIN_BYTES + 1, END, 1, 0));
    }

    @Test
    void aStallIsNotMadeUpForInOneBurst() {
        assertEquals(9_000, copy.pauseMs(BEGIN + 1_000 * MIB, END, 100 * MIB, 60_000));
    }
}
