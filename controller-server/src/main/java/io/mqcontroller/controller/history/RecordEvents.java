package io.mqcontroller.controller.history;

import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives the events of one committed Raft entry from its records and notes. Every member does that alike. */
public final class RecordEvents {
    /** More drains than this in one entry become one event: a machine may have thousands of replicas, which would fill the history. */
    private static final int MAX_SINGLE_DRAINS = 50;

    private final EventHistory history;
    private final DecisionLog.Effect effect;
    private final EntryEvents entry;

    /** The roles of the groups that the records have changed so far. */
    private final Map<GroupKey, Roles> changed = new HashMap<>();

    private final List<MetadataRecord.ReplicaDrained> drains = new ArrayList<>();

    private record Roles(Optional<BrokerId> master, int masterEpoch, SyncStateSet set) {
        static final Roles NONE = new Roles(Optional.empty(), 0, SyncStateSet.EMPTY);
    }

    private RecordEvents(EventHistory history, DecisionLog.Effect effect, long wallMs) {
        this.history = history;
        this.effect = effect;
        entry = new EntryEvents(effect, wallMs);
    }

    /**
     * Adds the entry's events to the history.
     *
     * @param ownWallMs their time if the leader has noted none, as 0.7.0 does; 0 if that is not known either
     */
    public static void apply(EventHistory history, DecisionLog.Effect effect, long ownWallMs) {
        long notedMs = effect.notes().getWallMs();
        new RecordEvents(history, effect, notedMs == 0 ? ownWallMs : notedMs).apply();
    }

    private void apply() {
        List<MetadataRecord> records = effect.records();
        for (MetadataRecord record : records) {
            if (record instanceof MetadataRecord.ReplicasRemoved removed) {
                entry.withRemovals.add(removed.group());
            } else if (record instanceof MetadataRecord.ReplicaDrained drained) {
                drains.add(drained);
            }
        }
        for (int position = 0; position < records.size(); position++) {
            Event.Builder event = eventOf(records.get(position));
            if (event != null) {
                if (position + 1 < records.size()
                        && records.get(position + 1) instanceof MetadataRecord.CauseNoted noted) {
                    causeOf(noted).setOn(event);
                }
                entry.add(event, position, records.get(position));
            }
        }
        new LossAndPauseEvents(history, entry).write();
        SettingEvents.write(entry);
        // These were noted before the entry was proposed, and often explain its records. They are numbered last, as
        // 0.7.0 has none.
        int ofRecords = entry.events.size();
        for (Event noted : effect.notes().getEventsList()) {
            Event.Builder event = noted.toBuilder();
            entry.add(
                    noted.hasGroup() ? entry.inGroup(event, EventFields.keyOf(noted.getGroup())) : event,
                    entry.nextOrdinal());
        }
        Collections.rotate(entry.events, -ofRecords);
        entry.amendments.addAll(effect.notes().getAmendmentsList());
        history.apply(effect.index(), entry.events, entry.amendments);
    }

    private static EventCause causeOf(MetadataRecord.CauseNoted noted) {
        return switch (noted.cause()) {
            case MASTER_LOST_ROLE -> EventCause.MASTER_LOST_ROLE;
            case SLAVE_DOWN -> EventCause.SLAVE_DOWN;
        };
    }

    private Event.@Nullable Builder eventOf(MetadataRecord record) {
        return switch (record) {
            case MetadataRecord.SyncStateSetChanged change -> setChange(change);
            case MetadataRecord.MasterChanged change ->
                event(
                                EventCause.of(change.reason()).event(EventKind.MASTER_CHANGED),
                                change.group(),
                                new Roles(change.master(), change.masterEpoch(), change.syncStateSet()))
                        .setUnclean(change.unclean());
            case MetadataRecord.ReplicasRemoved removed ->
                event(EventCause.REPLICAS_REMOVED.event(EventKind.REPLICAS_REMOVED), removed.group())
                        .setCause(EventCause.REPLICAS_REMOVED.text() + " " + SyncStateSet.describe(removed.ids()))
                        .putValues("replicas", OperatorActions.listOf(removed.ids()));
            case MetadataRecord.GroupRemoved removed ->
                event(EventCause.GROUP_REMOVED.event(EventKind.GROUP_REMOVED), removed.group(), Roles.NONE);
            case MetadataRecord.ReplicaDrained drained -> drain(drained);
            case MetadataRecord.ServerDrained change
            when change.server().isController() ->
                EventCause.OPERATOR
                        .event(change.drained() ? EventKind.CONTROLLER_DRAINED : EventKind.CONTROLLER_UNDRAINED)
                        .setController(change.server().name());
            case MetadataRecord.LifecycleChanged change
            when effect.before().lifecycleOf(change.group()).phase()
                    != change.lifecycle().phase() ->
                event(EventCause.OPERATOR.event(EventKind.PHASE_CHANGED), change.group())
                        .setWhat(change.lifecycle().phase().code())
                        .setAskedBy(change.lifecycle().by());
            default -> null;
        };
    }

    private Event.@Nullable Builder setChange(MetadataRecord.SyncStateSetChanged change) {
        Roles before = rolesOf(change.group());
        Set<BrokerId> old = before.set().members();
        Set<BrokerId> members = change.syncStateSet().members();
        EventCause cause = EventCause.SLAVE_BEHIND;
        if (entry.withRemovals.contains(change.group())) {
            cause = EventCause.MEMBER_REMOVED;
        } else if (members.containsAll(old)) {
            cause = members.size() == old.size() ? EventCause.JOIN_REJECTED : EventCause.SLAVE_CAUGHT_UP;
        }
        Event.Builder event = event(
                cause.event(EventKind.SYNC_STATE_SET_CHANGED),
                change.group(),
                before,
                new Roles(before.master(), before.masterEpoch(), change.syncStateSet()));
        if (cause == EventCause.SLAVE_BEHIND
                && effect.notes().getWallMs() != 0
                && effect.noteOf(change).isEmpty()) {
            event.setObserved(Observations.of(Observed.LAGGED));
        }
        return cause == EventCause.JOIN_REJECTED && repeatsRejection(change.group()) ? null : event;
    }

    /** A broker that may not join keeps trying, and each attempt gives the same set a new epoch. */
    private boolean repeatsRejection(GroupKey group) {
        return history.newest(Optional.of(group), event -> event.getSyncStateSetEpoch() != 0)
                .filter(EventCause.JOIN_REJECTED::isOf)
                .isPresent();
    }

    private Event.@Nullable Builder drain(MetadataRecord.ReplicaDrained drained) {
        Event.Builder event =
                EventCause.OPERATOR.event(drained.drained() ? EventKind.REPLICA_DRAINED : EventKind.REPLICA_UNDRAINED);
        if (drains.size() <= MAX_SINGLE_DRAINS) {
            return event(event, drained.group()).setBrokerId(drained.id().value());
        } else if (!drained.equals(drains.getFirst())) {
            return null;
        }
        List<String> machines = drains.stream()
                .flatMap(
                        one -> effect
                                .before()
                                .group(one.group())
                                .map(group -> group.replicas().get(one.id()))
                                .stream())
                .map(Replica::host)
                .distinct()
                .toList();
        return event.setWhat(drains.size() + " replicas")
                .setCount(drains.size())
                .setMachine(machines.size() == 1 ? machines.getFirst() : "");
    }

    /** Completes an event that changes no role. */
    private Event.Builder event(Event.Builder event, GroupKey group) {
        return event(event, group, rolesOf(group));
    }

    private Event.Builder event(Event.Builder event, GroupKey group, Roles after) {
        return event(event, group, rolesOf(group), after);
    }

    private Event.Builder event(Event.Builder event, GroupKey group, Roles before, Roles after) {
        changed.put(group, after);
        before.master().ifPresent(id -> event.setMasterBefore(id.value()));
        after.master().ifPresent(id -> event.setMaster(id.value()));
        before.set().members().forEach(id -> event.addSyncStateSetBefore(id.value()));
        after.set().members().forEach(id -> event.addSyncStateSet(id.value()));
        return entry.inGroup(event, group)
                .setMasterEpoch(after.masterEpoch())
                .setSyncStateSetEpoch(after.set().epoch());
    }

    private Roles rolesOf(GroupKey key) {
        Roles known = changed.get(key);
        return known != null
                ? known
                : effect.before()
                        .group(key)
                        .map(group -> new Roles(group.master(), group.masterEpoch(), group.syncStateSet()))
                        .orElse(Roles.NONE);
    }
}
