package io.mqcontroller.wire.json;

import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lists where the JSON of an event differs from its message. */
public final class EventJson {
    /** Those that say who has which role in a group. */
    private static final Set<EventKind> ROLES = EnumSet.of(
            EventKind.MASTER_CHANGED,
            EventKind.SYNC_STATE_SET_CHANGED,
            EventKind.REPLICAS_REMOVED,
            EventKind.GROUP_REMOVED,
            EventKind.REPLICA_DRAINED,
            EventKind.REPLICA_UNDRAINED);

    private static final JsonView<Event> JSON = JsonView.of(Event.getDefaultInstance())
            .rename("kind", "event")
            .rename("brokerId", "replica")
            .time("atWallMs", "time")
            .group("group", Event::getGroup)
            .nullIfEmpty(
                    "cluster",
                    "group",
                    "masterBefore",
                    "master",
                    "replica",
                    "controller",
                    "askedBy",
                    "what",
                    "key",
                    "causeCode",
                    "user",
                    "sourceHost",
                    "count",
                    "machine")
            .nullUnless(event -> event.getKind() == EventKind.LEADER_CHANGED, "leader")
            .nullUnless(
                    event -> ROLES.contains(event.getKind()) && event.hasGroup(), "masterEpoch", "syncStateSetEpoch")
            .nullUnless(event -> !event.getKey().isEmpty(), "valueBefore", "value")
            .omit("ordinal", "decidedHere", "amendedIndex", "serial");

    private EventJson() {}

    public static Map<String, @Nullable Object> fields(Event event) {
        return JSON.fields(event);
    }
}
