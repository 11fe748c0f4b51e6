package io.mqcontroller.controller.history;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.raft.core.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * An event of the history that operators see. Index and ordinal are the same on every controller.
 *
 * @param index of the log's entry; of a change of the leader, the last entry that had taken effect here
 * @param ordinal of the record in that entry
 * @param term of the leader that decided it
 * @param group empty for a change of the leader
 * @param before master and SyncStateSet before the event
 * @param after master and SyncStateSet after it
 * @param unclean whether the new master was not in the SyncStateSet
 * @param decision details that only the leader that decided it knows
 * @param leader the new leader, for a change of the leader
 * @param replayed whether it was read back from this controller's own log after a start, so that its time is unknown
 * @param operation details of an operation
 */
public record HistoryEvent(
        Kind kind,
        long index,
        int ordinal,
        long term,
        Optional<GroupKey> group,
        Roles before,
        Roles after,
        EventCause cause,
        boolean unclean,
        Optional<Decided> decision,
        Optional<NodeId> leader,
        boolean replayed,
        Optional<Operation> operation) {
    /** Kind of event. */
    public enum Kind {
        LEADER_CHANGED,
        MASTER_CHANGED,
        SYNC_STATE_SET_CHANGED,
        REPLICAS_REMOVED,
        GROUP_REMOVED,
        REPLICA_DRAINED,
        REPLICA_UNDRAINED,
        MESSAGES_LOST,
        LOSS_RESOLVED,
        TAIL_TRUNCATED,
        ELECTIONS_PAUSED,
        ELECTIONS_RESUMED,
        PHASE_CHANGED,
        /** The controllers' own cluster has other members. */
        MEMBERS_CHANGED,
        /** This and the following kinds are known only to the controller that was asked. */
        CONFIG_CHANGED,
        CONTROLLER_DRAINED,
        CONTROLLER_UNDRAINED,
        OPERATOR_ASKED;

        /** Whether the event comes from a record, so that a replay of the Raft log repeats it. */
        boolean isOfRecord() {
            return this != LEADER_CHANGED && compareTo(MEMBERS_CHANGED) < 0;
        }
    }

    /** Roles in a group. */
    public record Roles(Optional<BrokerId> master, int masterEpoch, SyncStateSet syncStateSet) {
        static final Roles NONE = new Roles(Optional.empty(), 0, SyncStateSet.EMPTY);

        public Roles {
            Objects.requireNonNull(master, "master");
            Objects.requireNonNull(syncStateSet, "syncStateSet");
        }
    }

    /**
     * An operation of an operator.
     *
     * @param what was done, in words; empty if the other fields say it
     * @param replica that was changed
     * @param on the controller that was asked, if it is not replicated
     * @param by address of the client that asked; empty if this controller does not know it
     * @param change of the configuration
     */
    public record Operation(
            String what, Optional<BrokerId> replica, Optional<NodeId> on, String by, Optional<ConfigChange> change) {
        public Operation {
            Objects.requireNonNull(what, "what");
            Objects.requireNonNull(replica, "replica");
            Objects.requireNonNull(on, "on");
            Objects.requireNonNull(by, "by");
            Objects.requireNonNull(change, "change");
        }

        /** A replicated operation on one replica. */
        static Operation of(BrokerId replica) {
            return new Operation("", Optional.of(replica), Optional.empty(), "", Optional.empty());
        }

        /** A replicated operation. */
        static Operation of(String what) {
            return new Operation(what, Optional.empty(), Optional.empty(), "", Optional.empty());
        }
    }

    /** A changed key of the configuration, without secrets. */
    public record ConfigChange(String key, String before, String after) {}

    /**
     * How an election was decided.
     *
     * @param inputs data of each replica on which it was decided
     * @param durationMs from the moment in which the leader found the election necessary until it was committed
     * @param detectionMs from the old master's failure until that moment; from its last heartbeat if no companion has reported it
     * @param writesPausedMs from the end of the old master's writes until the new master reports that it accepts writes
     * @param failedSends that the brokers saw fail around the election
     */
    public record Decided(
            List<String> inputs,
            OptionalLong durationMs,
            OptionalLong detectionMs,
            OptionalLong writesPausedMs,
            long failedSends) {
        /** A decision that replaced no master. */
        public Decided(List<String> inputs, OptionalLong durationMs) {
            this(inputs, durationMs, OptionalLong.empty(), OptionalLong.empty(), 0);
        }

        public Decided {
            inputs = List.copyOf(inputs);
        }

        Decided withWritesPaused(long ms) {
            return new Decided(inputs, durationMs, detectionMs, OptionalLong.of(ms), failedSends);
        }

        Decided withFailedSends(long sends) {
            return new Decided(inputs, durationMs, detectionMs, writesPausedMs, sends);
        }
    }

    public HistoryEvent {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(before, "before");
        Objects.requireNonNull(after, "after");
        Objects.requireNonNull(cause, "cause");
        Objects.requireNonNull(decision, "decision");
        Objects.requireNonNull(leader, "leader");
        Objects.requireNonNull(operation, "operation");
    }

    /** An operation of an operator. */
    static HistoryEvent of(
            Kind kind,
            long index,
            int ordinal,
            long term,
            Optional<GroupKey> group,
            boolean replayed,
            Operation operation) {
        return new HistoryEvent(
                kind,
                index,
                ordinal,
                term,
                group,
                Roles.NONE,
                Roles.NONE,
                EventCause.of(EventCause.Code.OPERATOR),
                false,
                Optional.empty(),
                Optional.empty(),
                replayed,
                Optional.of(operation));
    }

    /** This election with what was learned after it. */
    HistoryEvent amended(UnaryOperator<Decided> amendment) {
        return new HistoryEvent(
                kind,
                index,
                ordinal,
                term,
                group,
                before,
                after,
                cause,
                unclean,
                decision.map(amendment),
                leader,
                replayed,
                operation);
    }
}
