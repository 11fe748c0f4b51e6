package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.GroupsOverview.Life;
import io.mqcontroller.controller.reports.StateMessages;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.wire.json.Fields;
import io.mqcontroller.wire.json.JsonView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** Writes groups, events and samples as JSON. Ids are numbers, absent values are null, times are milliseconds. */
final class RowJson {
    private static final JsonView<io.mqcontroller.proto.controller.ElectionPause> PAUSE = JsonView.of(
                    io.mqcontroller.proto.controller.ElectionPause.getDefaultInstance())
            .rename("untilWallMs", "until")
            .omit("allGroups", "sinceWallMs");

    private static final JsonView<Event> EVENT = JsonView.of(Event.getDefaultInstance())
            .group("name", Event::getGroup)
            .rename("atWallMs", "at")
            .rename("syncStateSetBefore", "setBefore")
            .rename("syncStateSet", "set")
            .rename("syncStateSetEpoch", "setEpoch")
            .rename("brokerId", "replica")
            .rename("key", "configKey")
            .nullIfEmpty("masterBefore", "master", "replica")
            .absentIfEmpty("cluster", "name", "leader", "detectionMs", "durationMs", "writesPausedMs", "failedSends")
            .absentUnless(
                    event -> !event.getWhat().isEmpty()
                            || event.getBrokerId() != 0
                            || !event.getController().isEmpty(),
                    "what",
                    "replica",
                    "controller",
                    "askedBy")
            .absentUnless(event -> !event.getKey().isEmpty(), "configKey", "valueBefore", "value")
            .omit("index", "ordinal", "decidedHere", "addresses");

    private RowJson() {}

    static void write(JsonGenerator json, GroupRow row) {
        BrokerGroup group = row.group();
        json.writeStartObject();
        writeKey(json, group.key());
        writeId(json, "master", group.master());
        json.writeNumberProperty("masterEpoch", group.masterEpoch());
        writeIds(json, "syncStateSet", group.syncStateSet().members());
        json.writeNumberProperty("syncStateSetEpoch", group.syncStateSet().epoch());
        json.writeBooleanProperty("everElected", group.everElected());
        json.writeArrayPropertyStart("replicas");
        for (Replica replica : group.replicas().values()) {
            json.writeStartObject();
            json.writeNumberProperty("id", replica.id().value());
            json.writeStringProperty("address", replica.address());
            json.writeBooleanProperty("agent", replica.agent());
            if (replica.drained()) {
                json.writeBooleanProperty("drained", true);
            }
            write(json, row.lives().get(replica.id()));
            json.writeEndObject();
        }
        json.writeEndArray();
        if (group.hasOpenLoss()) {
            writeLost(json, group.losses().stream().filter(MessageLoss::isOpen).toList());
        }
        if (group.pause().isPresent()) {
            json.writeName("pause");
            Fields.write(json, fields(group.pause().get()));
        }
        if (row.phase() != Lifecycle.Phase.SERVING) {
            json.writeStringProperty("phase", row.phase().code());
        }
        if (row.problem().isPresent()) {
            json.writeName("problem");
            ProblemJson.write(json, row.problem().get());
        }
        json.writeEndObject();
    }

    /** Sums up open losses. The number of messages is left out unless each loss is counted. */
    private static void writeLost(JsonGenerator json, List<MessageLoss> open) {
        json.writeObjectPropertyStart("lost");
        json.writeNumberProperty(
                "since", open.stream().mapToLong(MessageLoss::atWallMs).min().orElseThrow());
        if (open.stream().allMatch(loss -> loss.lostMessages() > 0)) {
            json.writeNumberProperty(
                    "messages",
                    open.stream().mapToLong(MessageLoss::lostMessages).sum());
        }
        json.writeEndObject();
    }

    static Map<String, Object> fields(ElectionPause pause) {
        return PAUSE.fields(StateMessages.of(pause));
    }

    private static void write(JsonGenerator json, Life life) {
        if (life == null) {
            json.writeNullProperty("alive");
            return;
        }
        json.writeBooleanProperty("alive", life.alive());
        if (life.lagMs() > 0) {
            json.writeNumberProperty("lagMs", life.lagMs());
        }
        if (life.lagBytes() > 0) {
            json.writeNumberProperty("lagBytes", life.lagBytes());
        }
        if (life.lagBytes() < 0) {
            json.writeBooleanProperty("lagUnknown", true);
        }
        if (life.takeover().noFailover()) {
            json.writeBooleanProperty("noFailover", true);
        }
        if (life.takeover().noSwitchover()) {
            json.writeBooleanProperty("noSwitchover", true);
        }
        if (life.takeover().minInSyncReplicas() > 1) {
            json.writeNumberProperty("minInSyncReplicas", life.takeover().minInSyncReplicas());
        }
        if (!life.zone().isEmpty()) {
            json.writeStringProperty("zone", life.zone());
        }
    }

    static void write(JsonGenerator json, Event event) {
        Map<String, Object> fields = EVENT.fields(event);
        fields.put("key", keyOf(event));
        fields.put("causeDetail", event.getValuesOrDefault("replicas", ""));
        Fields.write(json, fields);
    }

    static void write(JsonGenerator json, Sample sample) {
        json.writeStartArray();
        json.writeNumber(sample.atWallMs());
        json.writeNumber(sample.groupsWithoutMaster());
        json.writeNumber(sample.replicasDead());
        json.writeNumber(sample.lagMs());
        json.writeEndArray();
    }

    static String keyOf(Event event) {
        return event.getIndex() + "-" + event.getOrdinal() + "-" + event.getTerm();
    }

    static void writeKey(JsonGenerator json, GroupKey key) {
        json.writeStringProperty("cluster", key.cluster());
        json.writeStringProperty("name", key.brokerName());
    }

    private static void writeIds(JsonGenerator json, String name, Collection<BrokerId> ids) {
        json.writeArrayPropertyStart(name);
        for (BrokerId id : ids) {
            json.writeNumber(id.value());
        }
        json.writeEndArray();
    }

    private static void writeId(JsonGenerator json, String name, Optional<BrokerId> id) {
        if (id.isPresent()) {
            json.writeNumberProperty(name, id.get().value());
        } else {
            json.writeNullProperty(name);
        }
    }
}
