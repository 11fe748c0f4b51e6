package io.mqcontroller.agent.core.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.CommitRule;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests the decisions of master 1, whose slaves 2 and 3 have stored revision 0 of its one table. */
@NullMarked
class SlaveLedgerTest {
    private static final String TABLE = "topics";
    private static final long WITHIN_MS = 4_500;

    private final Set<Long> unmodified = new TreeSet<>();
    private final SlaveLedger ledger = new SlaveLedger(1_000, unmodified::contains);
    private CommitRule rule = new CommitRule(1, Set.of(1L, 2L), 2, 1);
    private long nowMs;

    SlaveLedgerTest() {
        pass(0);
        lead();
        for (long slave : List.of(2L, 3L)) {
            ledger.onTablesFollowed(slave, List.of(TABLE));
            store(slave, 0);
        }
    }

    private void lead() {
        ledger.lead();
        ledger.serve(TABLE);
    }

    private void pass(long ms) {
        nowMs += ms;
        ledger.observe(nowMs, rule);
    }

    private void setMembers(boolean withholds, Long... members) {
        rule = new CommitRule(1, Set.of(members), members.length, rule.minimum(), withholds);
        pass(0);
    }

    private void store(long slave, long revision) {
        ledger.onTableStored(ledger.term(), slave, TABLE, revision);
    }

    private void change(long revision) {
        await(Change.of(TABLE, revision));
    }

    private void deleteQueues(long mark) {
        await(new Change(new TreeMap<>(), mark, false));
    }

    private void deleteTopic(long revision, long mark) {
        await(new Change(Change.of(TABLE, revision).revisions(), mark, true));
    }

    private void await(Change change) {
        ledger.await(ledger.term(), change, nowMs + WITHIN_MS);
    }

    private void assertSettled(Outcome... expected) {
        assertEquals(
                List.of(expected),
                ledger.settle().stream().map(SlaveLedger.Settled::outcome).toList());
    }

    private Standing review(long slave) {
        return ledger.review(slave, "first", false);
    }

    // ---- confirmations

    @Test
    void aChangeIsConfirmedOnceWhenEveryMemberHasIt() {
        change(1);
        change(2);
        assertSettled();
        store(2, 1);
        assertSettled(Outcome.CONFIRMED);
        store(2, 2);
        assertSettled(Outcome.CONFIRMED);
        pass(WITHIN_MS);
        assertSettled();
    }

    @Test
    void aDeletionHasOneDeadlineForItsTableItsQueuesAndTheFormerMembers() {
        ledger.onQueuesCompared(2, ledger.queueMark());
        deleteTopic(1, ledger.nextQueueMark());
        pass(WITHIN_MS - 1);
        store(2, 1);
        assertSettled();
        pass(1);
        assertSettled(Outcome.MEMBER_LAGS);
    }

    @Test
    void aMemberThatIsEvictedWithoutTheChangeMustNotStayElectable() {
        deleteTopic(1, SlaveLedger.NO_MARK);
        assertSettled();
        setMembers(true, 1L);
        assertSettled();
        assertFalse(ledger.mayWithhold());
        setMembers(false, 1L);
        assertSettled(Outcome.CONFIRMED);
        assertTrue(ledger.mayWithhold());
    }

    @Test
    void formerMembersAreDroppedAlsoAfterTheDeadline() {
        setMembers(true, 1L);
        deleteTopic(1, SlaveLedger.NO_MARK);
        pass(WITHIN_MS);
        assertSettled(Outcome.FORMER_MEMBER_ELECTABLE);
        assertFalse(ledger.mayWithhold());
    }

    @Test
    void noChangeIsConfirmedInALaterTerm() {
        long earlier = ledger.term();
        change(1);
        lead();
        store(2, 5);
        ledger.await(earlier, Change.of(TABLE, 1), nowMs + WITHIN_MS);
        assertSettled(Outcome.NOT_MASTER, Outcome.NOT_MASTER);

        ledger.onTableStored(earlier, 2, TABLE, 9);
        change(9);
        assertSettled();
    }

    @Test
    void aSlaveLagsFromTheFirstAwaitedChangeThatItLacksAlsoAfterItsDeadline() {
        change(1);
        assertSettled();
        pass(WITHIN_MS);
        assertSettled(Outcome.MEMBER_LAGS);
        assertEquals(WITHIN_MS, review(2).lagMs());
        store(2, 1);
        assertSettled();
        assertEquals(0, review(2).lagMs());
    }

    @Test
    void aSilentMemberIsWaitedForUntilItReturnsWithoutTheAgent() {
        review(2);
        ledger.onQueuesCompared(2, ledger.queueMark());
        pass(3_600_000);
        review(2);
        ledger.review(2, "second", false);
        ledger.onQueuesCompared(2, ledger.queueMark());
        pass(1);
        ledger.review(2, "third", false);
        deleteTopic(1, ledger.nextQueueMark());
        assertSettled();

        pass(WITHIN_MS - 1);
        ledger.review(2, "third", false);
        assertSettled();

        unmodified.add(2L);
        assertSettled(Outcome.CONFIRMED);
    }

    @Test
    void aMemberThatWasNeverHeardIsWaitedForAndLags() {
        setMembers(false, 1L, 4L);
        review(4);
        change(1);
        assertSettled();
        pass(WITHIN_MS);
        assertEquals(WITHIN_MS, review(4).lagMs());
        assertSettled(Outcome.MEMBER_LAGS);
    }

    @Test
    void nothingWaitsForAnUnmodifiedBrokerOrForATableThatASlaveLacks() {
        unmodified.addAll(Set.of(2L, 4L));
        ledger.expect(Set.of(4L));
        ledger.onTablesFollowed(3, List.of("users"));
        setMembers(false, 1L, 2L, 3L, 4L);
        deleteTopic(1, ledger.nextQueueMark());
        assertSettled(Outcome.CONFIRMED);
    }

    @Test
    void aKeptMemberIsWaitedForBeforeItsFirstRequests() {
        setMembers(false, 1L, 4L);
        ledger.expect(Set.of(4L));
        change(1);
        deleteQueues(ledger.nextQueueMark());
        ledger.onQueuesCompared(4, SlaveLedger.NO_MARK);
        assertSettled();
        store(4, 1);
        assertSettled(Outcome.CONFIRMED);
        ledger.onQueuesCompared(4, ledger.queueMark());
        assertSettled(Outcome.CONFIRMED);
    }

    @Test
    void aDeletionWaitsOnlyForMembersWithEqualQueues() {
        setMembers(false, 1L, 2L, 3L);
        ledger.onQueuesCompared(2, ledger.queueMark());
        ledger.onQueuesCompared(3, SlaveLedger.NO_MARK);
        ledger.onQueuesCompared(4, ledger.queueMark());
        deleteQueues(ledger.nextQueueMark());
        assertSettled();
        ledger.onQueuesCompared(2, ledger.queueMark());
        assertSettled(Outcome.CONFIRMED);
    }

    // ---- joins

    @Test
    void aSlaveJoinsOnlyWithEveryConfirmedChange() {
        change(1);
        store(2, 1);
        assertSettled(Outcome.CONFIRMED);
        assertFalse(review(3).mayJoin());
        assertTrue(ledger.review(3, "first", true).mayJoin(), "a learner is reported, and never joins");
        store(3, 1);
        assertTrue(review(3).mayJoin());
    }

    @Test
    void aSilentSlaveJoinsOnlyIfItIsUnmodified() {
        ledger.observe(nowMs, rule.withMinimum(3));
        assertFalse(review(4).mayJoin());
        pass(3_600_000);
        assertFalse(review(4).mayJoin());
        unmodified.add(4L);
        assertTrue(review(4).mayJoin());
    }

    @Test
    void aSlaveThatTheMinimumNeedsJoinsWithoutTheUnconfirmedChanges() {
        ledger.onTableChecked(ledger.term(), TABLE, 1);
        ledger.onTableChecked(ledger.term(), TABLE, 1);
        assertFalse(review(3).mayJoin());
        ledger.observe(nowMs, rule.withMinimum(3));
        assertTrue(review(3).mayJoin());
        change(1);
        store(2, 1);
        assertSettled();
    }

    @Test
    void aChangeWaitsForASlaveThatMayJoinUntilThatHasExpired() {
        assertTrue(review(3).mayJoin());
        change(1);
        store(2, 1);
        assertSettled();
        pass(SlaveLedger.JOINS_WITHIN_MS + 1);
        assertSettled(Outcome.CONFIRMED);
    }

    @Test
    void aSlaveThatIsEvictedJustAfterItsJoinIsNotAwaited() {
        review(3);
        setMembers(false, 1L, 3L);
        change(1);
        assertSettled();
        setMembers(false, 1L);
        assertSettled(Outcome.CONFIRMED);
    }

    @Test
    void aHungSlaveOutsideTheSetDelaysNoChange() {
        ledger.onTableChecked(ledger.term(), TABLE, 1);
        ledger.onTableChecked(ledger.term(), TABLE, 1);
        assertFalse(review(3).mayJoin());
        change(2);
        store(2, 2);
        assertSettled(Outcome.CONFIRMED);
    }

    @Test
    void onlyAMarkOfThisTermEndsTheComparisonOfQueues() {
        long earlier = ledger.queueMark();
        lead();
        store(4, 0);
        for (long mark : new long[] {SlaveLedger.NO_MARK, earlier, ledger.queueMark() + 1}) {
            ledger.onQueuesCompared(4, mark);
            assertFalse(review(4).mayJoin(), "mark " + mark);
        }
        ledger.onQueuesCompared(4, ledger.queueMark());
        assertTrue(review(4).mayJoin());
    }

    @Test
    void aSlaveInALongRebuildStaysOutWhileItsConnectionLasts() {
        store(4, 0);
        assertTrue(review(4).mayJoin());
        ledger.onQueuesCompared(4, SlaveLedger.NO_MARK);
        pass(10 * SlaveLedger.QUEUES_SILENCE_MS);
        assertFalse(review(4).mayJoin());
        assertTrue(
                ledger.review(4, "second", false).mayJoin(),
                "it may have restarted with queues that it does not compare");
    }

    @Test
    void aDamagedSlaveIsKeptOutWhileItReportsAndEnoughMembersRemain() {
        ledger.onDamageReported(2, true);
        assertFalse(review(2).mayJoin());
        assertTrue(ledger.mustLeave(2));
        ledger.observe(nowMs, rule.withMinimum(2));
        assertTrue(review(2).mayJoin());
        pass(SlaveReports.DAMAGE_SILENCE_MS);
        assertTrue(review(2).mayJoin());
    }

    // ---- hand-overs

    @Test
    void aSuccessorNeedsTheTablesAndTheOffsetsOfTheLastHandOver() {
        long first = ledger.beginHandOver();
        long second = ledger.beginHandOver();
        ledger.onOffsetsRequested(2, second);
        ledger.onTableHandedOver(ledger.term(), first, TABLE, 0);
        assertFalse(review(2).hasHandOver());
        ledger.onTableHandedOver(ledger.term(), second, TABLE, 1);
        assertFalse(review(2).hasHandOver());
        store(2, 1);
        assertTrue(review(2).hasHandOver());

        ledger.onOffsetsRequested(2, first);
        assertFalse(review(2).hasHandOver());
        pass(3_600_000);
        assertFalse(review(2).hasHandOver() || review(4).hasHandOver());
        unmodified.add(2L);
        assertTrue(review(2).hasHandOver());
    }
}
