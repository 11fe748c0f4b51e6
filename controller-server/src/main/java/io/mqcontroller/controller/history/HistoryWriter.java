package io.mqcontroller.controller.history;

import io.mqcontroller.controller.history.EventCause.Code;
import io.mqcontroller.controller.history.HistoryEvent.Decided;
import io.mqcontroller.controller.history.HistoryEvent.Kind;
import io.mqcontroller.controller.history.HistoryEvent.Operation;
import io.mqcontroller.controller.history.HistoryEvent.Roles;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.raft.core.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** Turns committed records into events of the history. */
public final class HistoryWriter {
    /**
     * Drains in one batch above which they become one event: a machine may have thousands of replicas, which would fill
     * the history.
     */
    private static final int MAX_DRAINS_TOLD_SINGLY = 50;

    private final Consumer<HistoryEvent> history;
    private long lastIndex;

    /** Groups whose SyncStateSet got only new epochs since its last change: a broker that may not join keeps trying. */
    private final Set<GroupKey> settled = new HashSet<>();

    /** @param history receives each event; must return at once, and not throw */
    public HistoryWriter(Consumer<HistoryEvent> history) {
        this.history = history;
    }

    /** What a record changed in a group. */
    private record Change(
            Kind kind,
            GroupKey group,
            Roles before,
            Roles after,
            EventCause cause,
            boolean unclean,
            Optional<Operation> operation) {
        Change(Kind kind, GroupKey group, Roles before, Roles after, EventCause cause, boolean unclean) {
            this(kind, group, before, after, cause, unclean, Optional.empty());
        }

        Change(Kind kind, GroupKey group, Roles before, Roles after, EventCause cause) {
            this(kind, group, before, after, cause, false);
        }
    }

    /** Adds a change of the leader. */
    public void leaderChanged(NodeId leader, long term) {
        history.accept(new HistoryEvent(
                Kind.LEADER_CHANGED,
                lastIndex,
                Integer.MAX_VALUE,
                term,
                Optional.empty(),
                Roles.NONE,
                Roles.NONE,
                EventCause.of(Code.LEADER_ELECTED),
                false,
                Optional.empty(),
                Optional.of(leader),
                false,
                Optional.empty()));
    }

    /**
     * Adds the changes by a committed batch of records.
     *
     * @param replayed the batch was read back from this member's own log
     * @param causes of elections that this leader decided
     */
    public void committed(DecisionLog.Effect effect, boolean replayed, ElectionCauses causes, long nowMs, long wallMs) {
        lastIndex = effect.index();
        Batch batch = new Batch(effect);
        boolean drainsTogether =
                effect.records().size() > MAX_DRAINS_TOLD_SINGLY && drains(effect) > MAX_DRAINS_TOLD_SINGLY;
        boolean drainsTold = false;
        int ordinal = 0;
        for (MetadataRecord record : effect.records()) {
            int place = ordinal++;
            if (drainsTogether && record instanceof MetadataRecord.ReplicaDrained drained) {
                if (!drainsTold) {
                    tellTogether(effect, place, drained.drained(), replayed);
                    drainsTold = true;
                }
                continue;
            }
            batch.changeBy(record, notedCause(effect.records(), place + 1))
                    .filter(this::isNews)
                    .ifPresent(change -> tell(effect, place, change, replayed, causes, nowMs));
        }
        new LossAndPauseEvents(effect, replayed, wallMs, history).write();
    }

    private static Optional<EventCause> notedCause(List<MetadataRecord> records, int place) {
        if (place < records.size() && records.get(place) instanceof MetadataRecord.CauseNoted noted) {
            return Optional.of(EventCause.of(
                    switch (noted.cause()) {
                        case MASTER_LOST_ROLE -> Code.MASTER_LOST_ROLE;
                        case SLAVE_DOWN -> Code.SLAVE_DOWN;
                    }));
        }
        return Optional.empty();
    }

    private boolean isNews(Change change) {
        boolean onlySettled = change.kind() == Kind.SYNC_STATE_SET_CHANGED
                && change.before()
                        .syncStateSet()
                        .members()
                        .equals(change.after().syncStateSet().members());
        if (onlySettled) {
            return settled.add(change.group());
        }
        settled.remove(change.group());
        return true;
    }

    private static long drains(DecisionLog.Effect effect) {
        return effect.records().stream()
                .filter(MetadataRecord.ReplicaDrained.class::isInstance)
                .count();
    }

    private void tellTogether(DecisionLog.Effect effect, int ordinal, boolean drained, boolean replayed) {
        history.accept(HistoryEvent.of(
                drained ? Kind.REPLICA_DRAINED : Kind.REPLICA_UNDRAINED,
                effect.index(),
                ordinal,
                effect.term(),
                Optional.empty(),
                replayed,
                Operation.of(drains(effect) + " replicas")));
    }

    private void tell(
            DecisionLog.Effect effect,
            int ordinal,
            Change change,
            boolean replayed,
            ElectionCauses causes,
            long nowMs) {
        Optional<Decided> decided = Optional.empty();
        if (effect.own()) {
            decided = Optional.of(
                    change.kind() == Kind.MASTER_CHANGED
                            ? causes.committed(change.group(), change.after().masterEpoch(), nowMs)
                            : new Decided(List.of(), OptionalLong.empty()));
        }
        history.accept(new HistoryEvent(
                change.kind(),
                effect.index(),
                ordinal,
                effect.term(),
                Optional.of(change.group()),
                change.before(),
                change.after(),
                change.cause(),
                change.unclean(),
                decided,
                Optional.empty(),
                replayed,
                change.operation()));
        if (effect.own() && change.kind() == Kind.MASTER_CHANGED) {
            causes.failedSends().onElection(change.group(), change.after().masterEpoch(), nowMs);
        }
    }

    /** Applies the records of one entry in order, to know the roles before and after each. */
    private static final class Batch {
        private final DecisionLog.Effect effect;
        private final Map<GroupKey, Roles> now = new HashMap<>();
        /** Those of which an operator has removed replicas. */
        private final Set<GroupKey> shrunk = new HashSet<>();

        Batch(DecisionLog.Effect effect) {
            this.effect = effect;
            for (MetadataRecord record : effect.records()) {
                if (record instanceof MetadataRecord.ReplicasRemoved removed) {
                    shrunk.add(removed.group());
                }
            }
        }

        Optional<Change> changeBy(MetadataRecord record, Optional<EventCause> noted) {
            return switch (record) {
                case MetadataRecord.MasterChanged changed -> {
                    Roles after = new Roles(changed.master(), changed.masterEpoch(), changed.syncStateSet());
                    EventCause cause = noted.orElse(EventCause.of(changed.reason()));
                    Roles before = replace(changed.group(), after);
                    yield Optional.of(
                            new Change(Kind.MASTER_CHANGED, changed.group(), before, after, cause, changed.unclean()));
                }
                case MetadataRecord.SyncStateSetChanged changed -> {
                    Roles roles = rolesOf(changed.group());
                    Roles after = new Roles(roles.master(), roles.masterEpoch(), changed.syncStateSet());
                    Roles before = replace(changed.group(), after);
                    yield Optional.of(new Change(
                            Kind.SYNC_STATE_SET_CHANGED,
                            changed.group(),
                            before,
                            after,
                            noted.orElse(causeOf(changed, before))));
                }
                case MetadataRecord.ReplicasRemoved removed -> {
                    Roles roles = rolesOf(removed.group());
                    EventCause cause = new EventCause(Code.REPLICAS_REMOVED, SyncStateSet.describe(removed.ids()));
                    yield Optional.of(new Change(Kind.REPLICAS_REMOVED, removed.group(), roles, roles, cause));
                }
                case MetadataRecord.ReplicaDrained drained -> {
                    Roles roles = rolesOf(drained.group());
                    yield Optional.of(new Change(
                            drained.drained() ? Kind.REPLICA_DRAINED : Kind.REPLICA_UNDRAINED,
                            drained.group(),
                            roles,
                            roles,
                            EventCause.of(Code.OPERATOR),
                            false,
                            Optional.of(Operation.of(drained.id()))));
                }
                case MetadataRecord.LifecycleChanged changed -> phaseChange(changed.group(), changed.lifecycle());
                case MetadataRecord.GroupRemoved removed -> {
                    Roles before = replace(removed.group(), Roles.NONE);
                    yield Optional.of(new Change(
                            Kind.GROUP_REMOVED,
                            removed.group(),
                            before,
                            Roles.NONE,
                            EventCause.of(Code.GROUP_REMOVED)));
                }
                default -> Optional.empty();
            };
        }

        private Optional<Change> phaseChange(GroupKey group, Lifecycle lifecycle) {
            if (effect.before().lifecycleOf(group).phase() == lifecycle.phase()) {
                return Optional.empty();
            }
            Operation operation = new Operation(
                    lifecycle.phase().code(), Optional.empty(), Optional.empty(), lifecycle.by(), Optional.empty());
            Roles roles = rolesOf(group);
            return Optional.of(new Change(
                    Kind.PHASE_CHANGED,
                    group,
                    roles,
                    roles,
                    EventCause.of(Code.OPERATOR),
                    false,
                    Optional.of(operation)));
        }

        private EventCause causeOf(MetadataRecord.SyncStateSetChanged changed, Roles before) {
            Set<BrokerId> old = before.syncStateSet().members();
            Set<BrokerId> fresh = changed.syncStateSet().members();
            if (shrunk.contains(changed.group())) {
                return EventCause.of(Code.MEMBER_REMOVED);
            } else if (old.equals(fresh)) {
                return EventCause.of(Code.JOIN_REJECTED);
            }
            return EventCause.of(fresh.containsAll(old) ? Code.SLAVE_CAUGHT_UP : Code.SLAVE_BEHIND);
        }

        private Roles replace(GroupKey key, Roles after) {
            Roles before = rolesOf(key);
            now.put(key, after);
            return before;
        }

        private Roles rolesOf(GroupKey key) {
            Roles known = now.get(key);
            return known != null
                    ? known
                    : effect.before()
                            .group(key)
                            .map(group -> new Roles(group.master(), group.masterEpoch(), group.syncStateSet()))
                            .orElse(Roles.NONE);
        }
    }
}
