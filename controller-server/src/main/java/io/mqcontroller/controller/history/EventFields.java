package io.mqcontroller.controller.history;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupName;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sets and reads the fields that many kinds of events share. */
final class EventFields {
    /** For example {@code admin (certificate) 10.0.0.9:33566}, or only the address. */
    private static final Pattern CALLER = Pattern.compile("(?:(.+) \\([a-z]+\\) )?(\\S+?)(?::[0-9]+)?");

    private EventFields() {}

    static GroupName nameOf(GroupKey key) {
        return GroupName.newBuilder()
                .setCluster(key.cluster())
                .setBrokerName(key.brokerName())
                .build();
    }

    static GroupKey keyOf(GroupName name) {
        return new GroupKey(name.getCluster(), name.getBrokerName());
    }

    /** Sets what follows from {@code asked_by}, if the event has one. */
    static Event.Builder withAuthorsParts(Event.Builder event) {
        if (!event.getAskedBy().isEmpty()) {
            event.setAskedBy(OperatorActions.clientOf(event.getAskedBy()));
            Matcher caller = CALLER.matcher(event.getAskedBy());
            if (caller.matches()) {
                event.setUser(Objects.requireNonNullElse(caller.group(1), "")).setSourceHost(caller.group(2));
            }
            if (!event.hasObserved()) {
                event.setObserved(Observations.of(Observed.OPERATOR));
            }
        }
        return event;
    }

    /** Whether the replica left the SyncStateSet by this change of the set. */
    static boolean hasLeft(Event event, BrokerId id) {
        return event.getKind() == EventKind.SYNC_STATE_SET_CHANGED
                && event.getSyncStateSetBeforeList().contains(id.value())
                && !event.getSyncStateSetList().contains(id.value());
    }

    /** Begins an amendment of an event of a group. */
    static Event.Builder amendmentOf(Event event) {
        return Event.newBuilder()
                .setGroup(event.getGroup())
                .setIndex(event.getIndex())
                .setOrdinal(event.getOrdinal());
    }

    /** A merge alone would mix an old observation or loss with the new one. */
    static Event.Builder amended(Event event, Event amendment) {
        Event.Builder amended = event.toBuilder();
        if (amendment.hasObserved()) {
            amended.clearObserved();
        }
        if (amendment.hasLoss()) {
            amended.clearLoss();
        }
        return amended.mergeFrom(amendment);
    }
}
