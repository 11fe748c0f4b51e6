package io.mqcontroller.agent.core.ledger;

import io.mqcontroller.agent.core.CommitRule;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * Records what each slave has of a master's tables, consumer offsets and queues, and makes three decisions from that. {@link CommitRule}
 * does the same for the commit log.
 *
 * <ul>
 *   <li><b>Confirmation.</b> A change is confirmed when every member of the SyncStateSet has it. A change of a table also waits for
 *       each slave that is joining.
 *   <li><b>Join.</b> A slave may join when it has every confirmed change of a table, has found its queues equal, and has an
 *       intact log.
 *   <li><b>Hand-over.</b> A successor is ready when it has the tables and the offsets as they were after the last write.
 * </ul>
 *
 * <p>The first two together keep a confirmed change on every electable replica. No decision waits for an unmodified broker, which
 * reports nothing. Only the controllers' record makes a slave one: silence may as well be a closed port.
 *
 * <p>A caller first passes the time and the commit rule to {@link #observe}, then reports or asks, and then calls {@link #settle}.
 */
@NullMarked
public final class SlaveLedger {
    /** The term of a broker that is not master. */
    public static final long NO_TERM = 0;

    /** What a slave has of a table before it has compared the table with this master's. */
    public static final long NO_REVISION = -1;

    /** The mark that a slave reports before its first comparison of queues, and while it cannot repair a difference. */
    public static final long NO_MARK = 0;

    /** The number of the hand-over until a master begins its first. */
    public static final long NO_HAND_OVER = 0;

    /** After this time without a request, a slave may have restarted with queues that it does not compare. */
    public static final long QUEUES_SILENCE_MS = 60_000;

    /** Covers the time between the permission to join and the slave's appearance in the commit rule. */
    static final long JOINS_WITHIN_MS = 1_000;

    /** Offsets are replicated asynchronously. A slave that has missed a reset has left the SyncStateSet by then. */
    static final long RESET_IN_DOUBT_MS = 60_000;

    private final LongPredicate isUnmodified;
    private final SortedMap<Long, SlaveReports> slaves = new TreeMap<>();
    private final SortedMap<String, TableProgress> tables = new TreeMap<>();

    /** When each slave outside the commit rule was last considered for a join. */
    private final SortedMap<Long, Long> joiningMs = new TreeMap<>();

    private final SortedMap<Long, Waiter> waiters = new TreeMap<>();
    private final NavigableSet<Waiter> byDeadline = new TreeSet<>();

    /** The waiters that need more than tables. They are few, because each blocks an administrator. */
    private final SortedSet<Long> administrative = new TreeSet<>();

    private long nowMs;
    private CommitRule rule = new CommitRule(0, Set.of(), 0, 1);
    private long terms;
    private long term = NO_TERM;
    private long tickets;
    private long queueMark;
    private long firstValidMark;
    private long handOver = NO_HAND_OVER;
    private long lastHandOver;
    private Optional<String> endOfWithholding = Optional.empty();
    private long resetInDoubtUntilMs = Long.MIN_VALUE;

    /** Tells a caller of {@link #await} how its wait has ended. */
    public record Settled(long ticket, Outcome outcome) {}

    private static final class Waiter implements Comparable<Waiter> {
        final long ticket;
        final long term;
        final Change change;
        final long deadlineMs;
        int tablesLeft;

        Waiter(long ticket, long term, Change change, long deadlineMs) {
            this.ticket = ticket;
            this.term = term;
            this.change = change;
            this.deadlineMs = deadlineMs;
            tablesLeft = change.revisions().size();
        }

        @Override
        public int compareTo(Waiter other) {
            int byTime = Long.compare(deadlineMs, other.deadlineMs);
            return byTime != 0 ? byTime : Long.compare(ticket, other.ticket);
        }
    }

    /**
     * @param firstNumber positive and random, because a slave may still report a mark or a hand-over of another process
     * @param isUnmodified whether the controllers have recorded this replica without the agent; false for one that is not known yet
     */
    public SlaveLedger(long firstNumber, LongPredicate isUnmodified) {
        this.isUnmodified = isUnmodified;
        queueMark = firstNumber;
        firstValidMark = firstNumber;
        lastHandOver = firstNumber;
    }

    public void observe(long timeMs, CommitRule current) {
        nowMs = timeMs;
        rule = current;
        for (Iterator<Map.Entry<Long, Long>> all = joiningMs.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Long, Long> joining = all.next();
            // Once it is a member, its eviction must end the wait.
            if (rule.members().contains(joining.getKey()) || nowMs - joining.getValue() > JOINS_WITHIN_MS) {
                all.remove();
            }
        }
        if (!rule.withholds()) {
            endOfWithholding = Optional.empty();
        }
    }

    // ---- the master's role

    /** Begins a term. Whatever slaves have stored or compared in earlier ones counts for nothing. */
    public void lead() {
        resign();
        term = ++terms;
        firstValidMark = nextQueueMark();
    }

    /** Ends the term. No change that was made in it is confirmed any more. */
    public void resign() {
        term = NO_TERM;
        tables.clear();
        joiningMs.clear();
    }

    /** Differs each time this broker becomes master, but not for a new epoch of the same master. */
    public long term() {
        return term;
    }

    /** Adds a table to the present term. */
    public void serve(String table) {
        tables.put(table, new TableProgress());
    }

    /** Makes deletions wait for the slaves that the election has kept in the SyncStateSet, before they have compared their queues. */
    public void expect(Set<Long> keptSlaves) {
        for (long slave : keptSlaves) {
            reportsOf(slave).onKept(nowMs);
        }
    }

    // ---- the master's state

    /** The master has looked for changes of a table, as it does several times a second, and the table is at this revision. */
    public void onTableChecked(long ofTerm, String table, long revision) {
        progressOf(ofTerm, table).onChecked(revision);
    }

    /** The master sends a mark with the states of its queues, and a slave reports the mark of the last states that its queues equalled. */
    public long queueMark() {
        return queueMark;
    }

    public long nextQueueMark() {
        return ++queueMark;
    }

    /** Begins a hand-over. Returns its number, with which each table's revision must be passed to {@link #onTableHandedOver}. */
    public long beginHandOver() {
        handOver = ++lastHandOver;
        for (TableProgress table : tables.values()) {
            table.handOverAt(Long.MAX_VALUE);
        }
        return handOver;
    }

    /** The master sends this number with the consumer offsets, and a slave sends it back when it has everything as of then. */
    public long handOver() {
        return handOver;
    }

    public void onTableHandedOver(long ofTerm, long ofHandOver, String table, long revision) {
        if (ofHandOver == handOver) {
            progressOf(ofTerm, table).handOverAt(revision);
        }
    }

    // ---- the reports of slaves

    /** No change waits for a table that the slave does not have, such as the users of a broker without authentication. */
    public void onTablesFollowed(long slave, List<String> followed) {
        reportsOf(slave).onTables(followed);
    }

    public void onTableStored(long ofTerm, long slave, String table, long revision) {
        progressOf(ofTerm, table).onStored(slave, revision);
    }

    public void onOffsetsRequested(long slave, long completeHandOver) {
        reportsOf(slave).onOffsets(completeHandOver);
    }

    public void onQueuesCompared(long slave, long mark) {
        reportsOf(slave).onQueues(mark, isValid(mark), nowMs);
    }

    public void onDamageReported(long slave, boolean damaged) {
        reportsOf(slave).onDamage(damaged, nowMs);
    }

    // ---- joins and hand-overs

    /**
     * Judges a slave that replicates the commit log. If it is about to join, changes wait for it from now on.
     *
     * @param connection its replication connection; a new one is another object
     */
    public Standing review(long slave, Object connection, boolean learner) {
        if (isUnmodified.test(slave)) {
            return new Standing(true, true, 0);
        }
        SlaveReports reports = reportsOf(slave);
        reports.onConnected(connection, nowMs);
        boolean hasHandOver = handOver == NO_HAND_OVER || !reports.lacksOffsets(handOver);
        long lagMs = 0;
        for (TableProgress table : followedBy(reports)) {
            hasHandOver &= table.hasHandOver(slave);
            lagMs = Math.max(lagMs, table.lagMs(slave, nowMs));
        }
        boolean mayJoin = !isKeptOut(slave) && (rule.members().contains(slave) || tryJoin(slave, reports, learner));
        return new Standing(mayJoin, hasHandOver, lagMs);
    }

    private boolean tryJoin(long slave, SlaveReports reports, boolean learner) {
        // An unfit member is elected if there is no other.
        if (reports.comparesQueues(nowMs) && !isValid(reports.queueMark())) {
            return false;
        }
        if (learner) {
            return true;
        }
        boolean keepsUp = true;
        boolean hasPromised = true;
        for (TableProgress table : followedBy(reports)) {
            keepsUp &= table.keepsUp(slave);
            hasPromised &= table.hasPromised(slave);
        }
        // A group that cannot write without the slave does not wait for changes that were never confirmed.
        keepsUp |= hasPromised && rule.recorded() < rule.minimum();
        // Even if it lacks a change: under steady changes it would never have the newest. A hung slave must not delay
        // them.
        if (keepsUp) {
            joiningMs.put(slave, nowMs);
        }
        return keepsUp && hasPromised;
    }

    /** Whether a member has yet to leave the SyncStateSet, because its log is damaged. */
    public boolean mustLeave(long slave) {
        return rule.members().contains(slave) && isKeptOut(slave);
    }

    /** A damaged slave still stores new messages, so it is kept out only if the group can write without it. */
    private boolean isKeptOut(long slave) {
        if (!isDamaged(slave)) {
            return false;
        }
        int intact = 0;
        for (long member : rule.members()) {
            intact += isDamaged(member) ? 0 : 1;
        }
        return intact >= rule.minimum();
    }

    private boolean isDamaged(long slave) {
        return reportsOf(slave).isDamaged(nowMs);
    }

    // ---- former members

    /** Whether former members may stay electable: the master has made no change that they would lack. */
    public boolean mayWithhold() {
        return endOfWithholding.isEmpty() && nowMs >= resetInDoubtUntilMs;
    }

    /** Has the controllers drop the former members, if there are any. */
    public void endWithholding(String cause) {
        if (rule.withholds() && endOfWithholding.isEmpty()) {
            endOfWithholding = Optional.of(cause);
        }
    }

    /** Why the present former members have to be dropped; empty: they need not. */
    public Optional<String> endOfWithholding() {
        return endOfWithholding;
    }

    /** Keeps the slaves that leave in the near future from staying electable. */
    public void onOffsetReset() {
        resetInDoubtUntilMs = nowMs + RESET_IN_DOUBT_MS;
    }

    // ---- confirmations

    /** Begins the wait for a change that was made in this term, and returns its ticket. {@link #settle} ends each wait exactly once. */
    public long await(long ofTerm, Change change, long deadlineMs) {
        Waiter waiter = new Waiter(++tickets, ofTerm, change, isCurrent(ofTerm) ? deadlineMs : Long.MIN_VALUE);
        waiters.put(waiter.ticket, waiter);
        byDeadline.add(waiter);
        change.revisions()
                .forEach((table, revision) -> progressOf(ofTerm, table).await(revision, waiter.ticket, nowMs));
        if (change.revisions().isEmpty() || change.queueMark() != NO_MARK || change.bindsFormerMembers()) {
            administrative.add(waiter.ticket);
        }
        return waiter.ticket;
    }

    /** Returns the waits that have ended since the last call. */
    public List<Settled> settle() {
        List<Settled> settled = new ArrayList<>();
        // The oldest waiter has the oldest term.
        while (!waiters.isEmpty() && !isCurrent(waiterOf(waiters.firstKey()).term)) {
            settled.add(end(waiterOf(waiters.firstKey()), Outcome.NOT_MASTER));
        }
        for (Map.Entry<String, TableProgress> table : tables.entrySet()) {
            if (!table.getValue().isIdle()) {
                release(table.getValue().release(awaitedFor(table.getKey())), settled);
            }
        }
        for (long ticket : List.copyOf(administrative)) {
            Waiter waiter = waiterOf(ticket);
            if (waiter.change.bindsFormerMembers() && isCurrent(waiter.term)) {
                endWithholding("an administrator has made a change");
            }
            if (verdictOn(waiter) == Outcome.CONFIRMED) {
                settled.add(end(waiter, Outcome.CONFIRMED));
            }
        }
        while (!byDeadline.isEmpty() && byDeadline.first().deadlineMs <= nowMs) {
            settled.add(end(byDeadline.first(), verdictOn(byDeadline.first())));
        }
        return settled;
    }

    private void release(List<Long> released, List<Settled> settled) {
        for (long ticket : released) {
            Waiter waiter = waiterOf(ticket);
            if (--waiter.tablesLeft == 0 && !administrative.contains(ticket)) {
                settled.add(end(waiter, Outcome.CONFIRMED));
            }
        }
    }

    /** The eviction of a member ends the wait for it, but can make it a former member. So both conditions must hold at once. */
    private Outcome verdictOn(Waiter waiter) {
        if (!isCurrent(waiter.term)) {
            return Outcome.NOT_MASTER;
        } else if (waiter.tablesLeft > 0 || anyLacksQueues(waiter.change.queueMark())) {
            return Outcome.MEMBER_LAGS;
        }
        return waiter.change.bindsFormerMembers() && rule.withholds()
                ? Outcome.FORMER_MEMBER_ELECTABLE
                : Outcome.CONFIRMED;
    }

    private Settled end(Waiter waiter, Outcome outcome) {
        waiters.remove(waiter.ticket);
        byDeadline.remove(waiter);
        administrative.remove(waiter.ticket);
        waiter.change
                .revisions()
                .forEach((table, revision) -> progressOf(waiter.term, table).abandon(revision, waiter.ticket));
        return new Settled(waiter.ticket, outcome);
    }

    private boolean anyLacksQueues(long mark) {
        if (mark != NO_MARK) {
            // Only members: queues follow the log, in which a slave that is about to join may lag for long.
            for (long slave : rule.members()) {
                SlaveReports reports = reportsOf(slave);
                if (isAgentSlave(slave) && reports.lacksQueues(mark, isValid(reports.queueMark()), nowMs)) {
                    return true;
                }
            }
        }
        return false;
    }

    private SortedSet<Long> awaitedFor(String table) {
        SortedSet<Long> awaited = new TreeSet<>(rule.members());
        awaited.addAll(joiningMs.keySet());
        awaited.removeIf(slave -> !isAgentSlave(slave) || !reportsOf(slave).follows(table));
        return awaited;
    }

    private boolean isAgentSlave(long replica) {
        return replica != rule.master() && !isUnmodified.test(replica);
    }

    private List<TableProgress> followedBy(SlaveReports slave) {
        List<TableProgress> followed = new ArrayList<>();
        for (Map.Entry<String, TableProgress> table : tables.entrySet()) {
            if (slave.follows(table.getKey())) {
                followed.add(table.getValue());
            }
        }
        return followed;
    }

    /** What is told of an earlier term goes to an object that nothing reads. */
    private TableProgress progressOf(long ofTerm, String table) {
        TableProgress progress = isCurrent(ofTerm) ? tables.get(table) : null;
        return progress == null ? new TableProgress() : progress;
    }

    private SlaveReports reportsOf(long slave) {
        return slaves.computeIfAbsent(slave, same -> new SlaveReports());
    }

    private Waiter waiterOf(long ticket) {
        return Objects.requireNonNull(waiters.get(ticket));
    }

    private boolean isCurrent(long ofTerm) {
        return ofTerm != NO_TERM && ofTerm == term;
    }

    private boolean isValid(long mark) {
        return mark >= firstValidMark && mark <= queueMark;
    }
}
