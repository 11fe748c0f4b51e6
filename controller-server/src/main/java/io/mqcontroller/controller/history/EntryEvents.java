package io.mqcontroller.controller.history;

import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.proto.controller.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the events and amendments of one committed Raft entry, and gives each event its position, its time and its note. */
final class EntryEvents {
    final DecisionLog.Effect effect;
    final long wallMs;
    final List<Event> events = new ArrayList<>();
    final List<Event> amendments = new ArrayList<>();
    final Set<GroupKey> withRemovals = new HashSet<>();

    /** A record's position is the ordinal of its change of roles. All other events are numbered after the records. */
    private int nextOrdinal;

    EntryEvents(DecisionLog.Effect effect, long wallMs) {
        this.effect = effect;
        this.wallMs = wallMs;
        nextOrdinal = effect.records().size();
    }

    int nextOrdinal() {
        return nextOrdinal++;
    }

    /** Names the group, with the addresses that its replicas have after the entry, or had before their removal. */
    Event.Builder inGroup(Event.Builder event, GroupKey group) {
        Optional<BrokerGroup> after = effect.after().metadata().group(group);
        if (after.isEmpty() || withRemovals.contains(group)) {
            effect.before().group(group).ifPresent(found -> putAddresses(event, found));
        }
        after.ifPresent(found -> putAddresses(event, found));
        return event.setGroup(EventFields.nameOf(group));
    }

    private static void putAddresses(Event.Builder event, BrokerGroup group) {
        group.replicas().forEach((id, replica) -> event.putAddresses(id.value(), replica.address()));
    }

    void add(Event.Builder event, int ordinal, MetadataRecord record) {
        effect.noteOf(record).ifPresent(note -> event.mergeFrom(note));
        add(event.setAtWallMs(wallMs), ordinal);
    }

    void add(Event.Builder event, int ordinal) {
        events.add(EventFields.withAuthorsParts(event)
                .setIndex(effect.index())
                .setOrdinal(ordinal)
                .setTerm(effect.term())
                .build());
    }
}
