package io.mqcontroller.agent.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CommitRuleTest {
    private static final Map<Long, Long> CONFIRMED = Map.of(2L, 90L, 3L, 70L);

    @Test
    void allAckWaitsForEveryMemberAndForNoOtherSlave() {
        assertEquals(70, new CommitRule(1, Set.of(1L, 2L, 3L), 3, 2).committedOffset(100, CONFIRMED));
        assertEquals(90, new CommitRule(1, Set.of(1L, 2L), 2, 2).committedOffset(100, CONFIRMED));
        assertEquals(100, new CommitRule(1, Set.of(1L), 1, 1).committedOffset(100, CONFIRMED));
        assertEquals(CommitRule.NOTHING, new CommitRule(1, Set.of(1L, 4L), 2, 2).committedOffset(100, CONFIRMED));
    }

    @Test
    void aJoiningSlaveIsWaitedForButDoesNotMeetTheMinimum() {
        assertEquals(90, new CommitRule(1, Set.of(1L, 2L), 1, 1).committedOffset(100, CONFIRMED));
        assertEquals(CommitRule.NOTHING, new CommitRule(1, Set.of(1L, 2L), 1, 2).committedOffset(100, CONFIRMED));
    }

    @Test
    void aNumberOfCopiesCountsAnySlaveButNeedsTheMinimum() {
        CommitRule alone = new CommitRule(1, Set.of(1L), 1, 1);
        assertEquals(100, alone.committedOffset(100, CONFIRMED, 1));
        assertEquals(90, alone.committedOffset(100, CONFIRMED, 2));
        assertEquals(70, alone.committedOffset(100, CONFIRMED, 3));
        assertEquals(CommitRule.NOTHING, alone.committedOffset(100, CONFIRMED, 4));
        assertEquals(CommitRule.NOTHING, new CommitRule(1, Set.of(1L), 1, 2).committedOffset(100, CONFIRMED, 2));
    }
}
