package io.mqcontroller.agent.rocketmq.queues;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import org.junit.jupiter.api.Test;

class SlaveComparisonsTest {
    private final Object connection = new Object();
    private long nowNanos;
    private final SlaveComparisons slaves = new SlaveComparisons(1_000, () -> nowNanos);

    @Test
    void aDeletionWaitsForAKeptMemberThatHasNotComparedYet() {
        slaves.expect(Set.of(2L));
        long mark = slaves.nextMark();
        slaves.onReport(2, SlaveComparisons.NO_MARK);
        assertTrue(slaves.anyLags(Set.of(2L), mark));

        slaves.onReport(2, mark);
        assertFalse(slaves.anyLags(Set.of(2L), mark));
    }

    @Test
    void aSlaveThatNeverAsksDelaysNothing() {
        assertFalse(slaves.isComparing(2, connection));
        assertFalse(slaves.anyLags(Set.of(2L), slaves.nextMark()));
    }

    @Test
    void onlyAMarkOfThisTimeAsMasterEndsTheComparison() {
        long earlier = slaves.mark();
        slaves.invalidate();
        for (long mark : new long[] {SlaveComparisons.NO_MARK, earlier, slaves.mark() + 1}) {
            slaves.onReport(2, mark);
            assertTrue(slaves.isComparing(2, connection), "mark " + mark);
        }
        slaves.onReport(2, slaves.mark());
        assertFalse(slaves.isComparing(2, connection));
    }

    @Test
    void aSlaveThatWasDowngradedMayJoinAfterItsSilence() {
        slaves.onReport(2, SlaveComparisons.NO_MARK);
        nowNanos += SlaveComparisons.SILENCE_NANOS;
        assertFalse(slaves.isComparing(2, connection));
    }

    @Test
    void aSlaveInALongRebuildStaysOutWhileItsConnectionLasts() {
        assertFalse(slaves.isComparing(2, connection));
        slaves.onReport(2, SlaveComparisons.NO_MARK);
        nowNanos += 10 * SlaveComparisons.SILENCE_NANOS;

        assertTrue(slaves.isComparing(2, connection));
        assertFalse(slaves.isComparing(2, new Object()));
    }

    @Test
    void aDeletionWaitsOnlyForFitMembers() {
        slaves.onReport(2, slaves.mark());
        slaves.onReport(3, SlaveComparisons.NO_MARK);
        slaves.onReport(4, slaves.mark());
        long deletion = slaves.nextMark();
        assertTrue(slaves.anyLags(Set.of(2L, 3L), deletion));
        slaves.onReport(2, deletion);
        assertFalse(slaves.anyLags(Set.of(2L, 3L), deletion));
    }
}
