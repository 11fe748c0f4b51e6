package io.mqcontroller.controller.replication;

import io.mqcontroller.controller.api.AuthoredAnswer;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.Notes;
import io.mqcontroller.proto.controller.RecordNote;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.Rejection;
import io.mqcontroller.raft.node.ProposalResult;
import io.mqcontroller.raft.node.ReadResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Replicates decisions, and holds replies back until their records are committed. A leader decides on {@link
 * #speculative}, which includes the uncommitted records. Records and replies are sent in batches: one proposal for the
 * records of a turn (or of several, while a proposal is under way), one read for all replies that
 * need no record.
 *
 * <p>If a proposal is not taken, the ones after it were decided on a state that never came to be. Their sequence
 * numbers show that, so they take no effect, and no new decision is made until all have settled ({@link #isBroken}).
 */
public final class DecisionLog {
    private static final String DISK_FULL =
            "the controllers' disks are full; nothing was changed; free disk space and try again";
    private static final String NOT_TAKEN =
            "too many changes are waiting to be replicated; nothing was changed; try again";

    private final Consensus consensus;
    private final int maxInflight;
    private final int maxBatchRecords;

    private ReplicatedState committed = ReplicatedState.EMPTY;
    private boolean leading;
    private long term;
    private Optional<NodeId> leader = Optional.empty();
    private ClusterMetadata speculative = ClusterMetadata.EMPTY;
    /** Of {@link #speculative()}. */
    private final GroupIndex index = new GroupIndex();

    private long nextSequence;
    private boolean broken;
    /** Whether the proposals fail because the disks are full, which waiting does not change. */
    private boolean diskFull;

    private long diskFullFailures;

    /** Whether a proposal ended with an unknown result: leadership is ending, and the records may still be committed. */
    private boolean ending;

    /** The newest format that this member has written or replayed, or has found in the state when it began to lead. */
    private volatile int formatInUse = Release.OLDEST_PEER_FORMAT;

    private long nextNumber = 1;
    private final Deque<Batch> waiting = new ArrayDeque<>();
    private final Deque<Batch> inflight = new ArrayDeque<>();
    private List<Confirmation> waitingReads = new ArrayList<>();
    private final Map<Long, List<Confirmation>> reads = new LinkedHashMap<>();
    private int pendingReplies;

    /**
     * @param maxInflight limit of uncommitted proposals
     * @param maxBatchRecords limit of records in a proposal; a single decision may have more
     */
    public DecisionLog(Consensus consensus, int maxInflight, int maxBatchRecords) {
        this.consensus = consensus;
        this.maxInflight = maxInflight;
        this.maxBatchRecords = maxBatchRecords;
    }

    private static final class Batch {
        final List<MetadataRecord> records = new ArrayList<>();
        final List<PendingReply<?>> replies = new ArrayList<>();
        final List<RecordNote> notes = new ArrayList<>(0);
        long number;
        long sequence;
        boolean tookEffect;
        boolean settled;
    }

    /**
     * A reply without a record of its own. It needs a read, and that {@code restsOn} took effect: the reply was made
     * from a state with the uncommitted records. Their commit alone does not prove leadership: it may have waited in
     * the mailbox while another member took over.
     */
    private record Confirmation(PendingReply<?> reply, Optional<Batch> restsOn) {}

    /**
     * The change of the state by a batch that took effect, or a batch that has only notes.
     *
     * @param own whether this leadership decided it
     * @param before the state before it
     * @param after the state after it
     */
    public record Effect(
            List<MetadataRecord> records,
            boolean own,
            long index,
            long term,
            ClusterMetadata before,
            ReplicatedState after,
            Notes notes,
            Map<MetadataRecord, Event> notesByRecord) {
        /** What the leader has noted for the events of one of the records. */
        public Optional<Event> noteOf(MetadataRecord record) {
            return notesByRecord.isEmpty() ? Optional.empty() : Optional.ofNullable(notesByRecord.get(record));
        }
    }

    /** The committed state. */
    public ReplicatedState committed() {
        return committed;
    }

    /** The state to decide on: on a leader it includes the uncommitted records. */
    public ClusterMetadata speculative() {
        return leading ? speculative : committed.metadata();
    }

    /** A group of {@link #speculative}. */
    public Optional<BrokerGroup> group(GroupKey key) {
        return index.find(speculative(), key);
    }

    /** Whether this member leads, and may decide. */
    public boolean isLeading() {
        return leading;
    }

    /** The term in which this member leads; 0 if it does not. */
    public long term() {
        return leading ? term : 0;
    }

    /** The leader, as far as this member knows. */
    public Optional<NodeId> leader() {
        return leading ? Optional.of(consensus.self()) : leader;
    }

    /** Whether decisions must wait because one was not taken. */
    public boolean isBroken() {
        return broken;
    }

    /**
     * Allows decisions again at once after a full disk, so that requests without a record are answered, and the others
     * refused with the reason.
     */
    public boolean mendForReads() {
        return diskFull && mend();
    }

    /** Number of proposals that have failed because the disks were full. */
    public long diskFullFailures() {
        return diskFullFailures;
    }

    /** Number of uncommitted proposals. */
    public int inflightProposals() {
        return inflight.size();
    }

    /** Whether a proposal or a read is under way. */
    public boolean awaitsRound() {
        return !inflight.isEmpty() || !reads.isEmpty();
    }

    /** Number of replies that wait for a commit or a read. */
    public int pendingReplies() {
        return pendingReplies;
    }

    /**
     * Whether records of this format may be written: every member reads it. A format that is in use stays allowed while a member is
     * down, because a member that cannot read it could no longer follow the log anyway.
     */
    public boolean mayWrite(int format) {
        return format <= formatInUse || format <= consensus.commonFormat();
    }

    /** The newest format that a member needs to follow this leader's log. Any thread. */
    public int formatInUse() {
        return formatInUse;
    }

    private void noteFormats(List<MetadataRecord> records) {
        int newest = formatInUse;
        for (MetadataRecord record : records) {
            newest = Math.max(newest, StorageFormat.of(record));
        }
        formatInUse = newest;
    }

    /** Adds decided records, which {@link #speculative} includes from now on. */
    public void append(List<MetadataRecord> records) {
        Batch open = waiting.peekLast();
        if (open == null || open.records.size() + records.size() > maxBatchRecords) {
            open = new Batch();
            waiting.add(open);
        }
        open.records.addAll(records);
        noteFormats(records);
        speculative = speculative.replayAll(records);
        index.changed(records);
    }

    /** Adds decided records, and replies when they are committed. */
    public <T> void append(List<MetadataRecord> records, Consumer<Reply<T>> answer, Reply<T> reply) {
        append(records);
        String by = AuthoredAnswer.authorOf(answer);
        if (!by.isEmpty()) {
            note(
                    records.size(),
                    records.size(),
                    Event.newBuilder().setAskedBy(by).build());
        }
        waiting.getLast().replies.add(new PendingReply<>(answer, reply, true));
        pendingReplies++;
    }

    /** Adds fields to the event of the first of these records, which were appended last. */
    public void explain(List<MetadataRecord> records, Event fields) {
        note(records.size(), 1, fields);
    }

    private void note(int fromEnd, int count, Event fields) {
        Batch open = waiting.getLast();
        open.notes.add(RecordNote.newBuilder()
                .setFirst(open.records.size() - fromEnd)
                .setCount(count)
                .setFields(fields)
                .build());
    }

    /** Proposes a batch that has only notes. It has no sequence number, so that nothing waits for it or fails with it. */
    public void proposeNotes(Notes notes) {
        consensus.propose(nextNumber++, RecordCodec.encode(new DecidedBatch(term, 0, List.of(), notes)));
    }

    /**
     * Replies when the state from which the reply was made is proved to hold: by the commit of records that are sent
     * later, which also proves that this member leads, else by a read.
     */
    public <T> void confirm(Consumer<Reply<T>> answer, Reply<T> reply) {
        PendingReply<T> pending = new PendingReply<>(answer, reply, false);
        pendingReplies++;
        if (!waiting.isEmpty()) {
            waiting.getLast().replies.add(pending);
        } else {
            waitingReads.add(new Confirmation(pending, Optional.ofNullable(inflight.peekLast())));
        }
    }

    /**
     * Sends the waiting records and reads, as far as the limits allow. Called at the end of each turn.
     *
     * @param otherNotes gives each batch the notes that belong to none of its records
     */
    public void flush(Supplier<Notes.Builder> otherNotes) {
        while (!broken && isProposalDue()) {
            Batch batch = waiting.poll();
            batch.number = nextNumber++;
            batch.sequence = nextSequence++;
            inflight.add(batch);
            Notes notes = otherNotes.get().addAllOfRecords(batch.notes).build();
            consensus.propose(
                    batch.number, RecordCodec.encode(new DecidedBatch(term, batch.sequence, batch.records, notes)));
        }
        if (!waitingReads.isEmpty() && reads.isEmpty()) {
            long number = nextNumber++;
            reads.put(number, waitingReads);
            waitingReads = new ArrayList<>();
            consensus.read(number);
        }
    }

    /** A batch that has room goes on growing while another one is under way: a proposal costs as much as dozens of records. */
    private boolean isProposalDue() {
        return inflight.isEmpty() ? !waiting.isEmpty() : waiting.size() > 1 && inflight.size() < maxInflight;
    }

    /**
     * Takes in committed entries.
     *
     * @throws UnreadableRecordException if this member cannot follow the log any further
     */
    public List<Effect> onCommitted(List<Entry> entries) {
        List<Effect> effects = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            DecidedBatch batch = RecordCodec.decode(entry.command());
            ClusterMetadata before = committed.metadata();
            boolean own = leading && batch.decidedTerm() == term;
            if (committed.accepts(entry.term(), batch)) {
                committed = committed.replay(batch);
                noteFormats(batch.records());
                index.changed(batch.records());
                if (own) {
                    markEffective(batch.sequence());
                }
            } else if (batch.sequence() != 0 || !batch.records().isEmpty()) {
                continue;
            }
            effects.add(new Effect(
                    batch.records(),
                    own,
                    entry.index(),
                    batch.decidedTerm(),
                    before,
                    committed,
                    batch.notes(),
                    batch.notesByRecord()));
        }
        return effects;
    }

    private void markEffective(long sequence) {
        for (Batch batch : inflight) {
            if (batch.sequence == sequence) {
                batch.tookEffect = true;
                return;
            }
        }
    }

    /** Takes in the result of a proposal; its committed records came before. */
    public void onSettled(long number, ProposalResult result) {
        Batch batch = takeInflight(number);
        if (batch == null) {
            return; // only notes, or of a leadership that is over: answered when it ended
        }
        batch.settled = true;
        pendingReplies -= batch.replies.size();
        if (result instanceof ProposalResult.Done && batch.tookEffect) {
            shareCommitted();
            batch.replies.forEach(PendingReply::done);
            return;
        }
        breakOff();
        diskFull = isDiskFull(result);
        diskFullFailures += diskFull ? 1 : 0;
        switch (result) {
            case ProposalResult.Unknown _ -> {
                ending = true;
                batch.replies.forEach(reply -> reply.leadershipLost(Optional.empty()));
            }
            case ProposalResult.NotDone notDone
            when notDone.reason() == Rejection.NOT_LEADER || notDone.reason() == Rejection.TRANSFERRING ->
                batch.replies.forEach(reply -> reply.notLeader(notDone.leader()));
            default -> {
                String why = diskFull ? DISK_FULL : NOT_TAKEN;
                batch.replies.forEach(reply -> reply.notTaken(why));
            }
        }
    }

    /** Decides on the committed state itself when nothing is under way: an equal one would take as much memory again. */
    private void shareCommitted() {
        if (!broken && inflight.isEmpty() && waiting.isEmpty()) {
            speculative = committed.metadata();
        }
    }

    private static boolean isDiskFull(ProposalResult result) {
        return result instanceof ProposalResult.NotDone notDone && notDone.reason() == Rejection.DISK_FULL;
    }

    private Batch takeInflight(long number) {
        for (Batch batch : inflight) {
            if (batch.number == number) {
                inflight.remove(batch);
                return batch;
            }
        }
        return null;
    }

    /** Refuses the decisions that were not proposed yet: they rest on a proposal that was not taken. */
    private void breakOff() {
        broken = true;
        for (Batch batch : waiting) {
            pendingReplies -= batch.replies.size();
            batch.replies.forEach(reply -> reply.notTaken(NOT_TAKEN));
        }
        waiting.clear();
    }

    /**
     * Starts again from the committed state after a proposal was not taken, once all proposals have settled. Returns
     * whether decisions may be made again.
     */
    public boolean mend() {
        if (!leading || !broken || ending || !inflight.isEmpty()) {
            return false;
        }
        restart();
        return true;
    }

    /** Takes in the result of a read, and sends the replies that waited for proof of leadership. */
    public void onReadSettled(long number, ReadResult result) {
        List<Confirmation> confirmations = reads.remove(number);
        if (confirmations == null) {
            return;
        }
        if (result instanceof ReadResult.NotLeader notLeader) {
            pendingReplies -= confirmations.size();
            confirmations.forEach(c -> c.reply().notLeader(notLeader.leader()));
        } else {
            confirmations.forEach(this::onLeadershipConfirmed);
        }
    }

    private void onLeadershipConfirmed(Confirmation confirmation) {
        PendingReply<?> reply = confirmation.reply();
        Optional<Batch> restsOn = confirmation.restsOn();
        if (restsOn.isPresent() && !restsOn.get().settled) {
            restsOn.get().replies.add(reply);
            return;
        }
        pendingReplies--;
        if (restsOn.isEmpty() || restsOn.get().tookEffect) {
            reply.done();
        } else {
            reply.notTaken(NOT_TAKEN);
        }
    }

    /** Begins a leadership: all earlier records are replayed, and no proposal is under way. */
    public void onLeading(long newTerm) {
        abandon(Optional.empty());
        leading = true;
        ending = false;
        term = newTerm;
        formatInUse = Math.max(formatInUse, StorageFormat.of(committed.metadata()));
        restart();
    }

    private void restart() {
        speculative = committed.metadata();
        index.clear();
        nextSequence = committed.nextSequence(term);
        broken = false;
    }

    /** Ends this member's leadership. Waiting replies tell that; uncommitted proposals may still take effect. */
    public void onFollowing(Optional<NodeId> newLeader) {
        leading = false;
        leader = newLeader;
        abandon(newLeader);
    }

    /** Replaces the state by that of a snapshot. */
    public void restore(ReplicatedState state) {
        committed = state;
        speculative = state.metadata();
        index.clear();
    }

    private void abandon(Optional<NodeId> newLeader) {
        List<PendingReply<?>> mayHaveHappened = new ArrayList<>();
        inflight.forEach(batch -> mayHaveHappened.addAll(batch.replies));
        List<PendingReply<?>> didNot = new ArrayList<>();
        waiting.forEach(batch -> didNot.addAll(batch.replies));
        waitingReads.forEach(confirmation -> didNot.add(confirmation.reply()));
        reads.values().forEach(read -> read.forEach(confirmation -> didNot.add(confirmation.reply())));
        waiting.clear();
        inflight.clear();
        waitingReads.clear();
        reads.clear();
        pendingReplies = 0;
        speculative = committed.metadata();
        index.clear();
        mayHaveHappened.forEach(reply -> reply.leadershipLost(newLeader));
        didNot.forEach(reply -> reply.notLeader(newLeader));
    }
}
