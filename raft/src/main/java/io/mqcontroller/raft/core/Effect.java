package io.mqcontroller.raft.core;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An action that the core asks of its driver; the effects of a step must happen in list order. An effect that has to
 * wait until something is durable is not in the list before {@link Event.Persisted} has reported that: the core holds
 * votes and acknowledgements back itself, so an executor may write beside its other work, and a leader's messages leave
 * while its own disk still syncs (thesis §10.2.1).
 */
public sealed interface Effect {
    /**
     * Write these durably, as one atomic unit: hard state, then truncation, then entries. Persists become durable in
     * the order of their sequence numbers; several may share one sync. Answered by {@link Event.Persisted}.
     *
     * @param truncateFrom entries with this index and above are dropped first
     */
    record Persist(long sequence, Optional<HardState> hardState, OptionalLong truncateFrom, List<Entry> append)
            implements Effect {
        public Persist {
            Objects.requireNonNull(hardState, "hardState");
            Objects.requireNonNull(truncateFrom, "truncateFrom");
            append = List.copyOf(append);
        }
    }

    /** Send a message, or lose it: the core repeats what matters. */
    record Send(NodeId to, Message message) implements Effect {}

    /**
     * Hand these entries, which are committed and durable here, to the state machine, in order, once in this life of
     * the member.
     *
     * @param duplicates indexes among {@code entries} whose command has taken effect before under the same
     *     {@link ProposalId}: answered as done, not given to the state machine
     */
    record Apply(List<Entry> entries, List<Long> duplicates) implements Effect {
        public Apply {
            entries = List.copyOf(entries);
            duplicates = List.copyOf(duplicates);
        }
    }

    /**
     * A peer has answered what no member can: nothing of that answer was taken in. End the connection that it came over.
     */
    record PeerDistrusted(NodeId peer, String reason) implements Effect {}

    /**
     * Find out whether this silent peer's machine still accepts connections, which it does for a paused process. Answered by
     * {@link Event.PeerGone} if it does not.
     *
     * @param timeoutMs what an attempt may take beyond the usual round trips
     */
    record ProbePeer(NodeId peer, long timeoutMs) implements Effect {}

    /** A proposal is refused: it is not in the log and never will be. */
    record ProposalRejected(ProposalId id, Rejection rejection, Optional<NodeId> leader) implements Effect {}

    /**
     * Everything that was committed when the read was asked for has been given to {@link Apply}: the read may be
     * served.
     */
    record ReadReady(long readId, long readIndex) implements Effect {}

    /** A read is refused: this member cannot prove that it leads. */
    record ReadRejected(long readId, Optional<NodeId> leader) implements Effect {}

    /**
     * Capture the state machine as it is after the last {@link Apply}, and write it beside the other work. Answered by
     * {@link Event.SnapshotTaken} or {@link Event.SnapshotFailed}.
     *
     * @param sessions the core's own part of the snapshot: sessions, and the configuration as of then; given back in
     *     {@link RecoveredState#sessions}
     */
    record TakeSnapshot(LogPosition position, long chain, Bytes sessions) implements Effect {}

    /** Entries up to and with this index may be dropped from the store, whenever it suits. */
    record CompactLog(long throughIndex) implements Effect {}

    /**
     * Read a piece of the stored snapshot. Answered by {@link Event.SnapshotChunkRead} or
     * {@link Event.SnapshotChunkUnavailable}.
     */
    record ReadSnapshotChunk(NodeId to, SnapshotMetadata snapshot, long offset, int maxBytes) implements Effect {}

    /**
     * Store a piece of a snapshot that is being received; offset 0 begins anew. With {@code last} set: check the
     * content and replace snapshot and log by it in one atomic durable write, after all earlier persists.
     */
    record WriteSnapshotChunk(SnapshotMetadata snapshot, long offset, Bytes chunk, boolean last) implements Effect {}

    /** Replace the state machine's state by the stored snapshot. */
    record RestoreStateMachine(SnapshotMetadata snapshot) implements Effect {}

    /**
     * Role, term or known leader changed. Proposals of a leader that steps down have an unknown outcome from here on.
     */
    record RoleChanged(RoleName role, long term, Optional<NodeId> leader, String cause) implements Effect {}

    /**
     * The first own entry of this leader is committed and everything up to it was applied: it may decide from now on.
     */
    record LeaderReady(long term) implements Effect {}

    /**
     * Another configuration is in force on this member: the newest in its log, committed or not, or the one before it
     * if that was truncated. Links to its members must be there; links to others may go. Comes with the first step as
     * well, with the configuration that the store held.
     *
     * @param index of the entry that holds it, or of the end of the snapshot; 0 for the first boot's
     */
    record ConfigurationChanged(Configuration configuration, long index) implements Effect {}

    /** A change of the members is committed: {@code configuration} is the result. */
    record MembershipChanged(long changeId, Configuration configuration) implements Effect {}

    /** A change of the members is refused: it was not begun and never will be. */
    record MembershipChangeRejected(long changeId, MembershipRejection rejection, Optional<NodeId> leader)
            implements Effect {}
}
