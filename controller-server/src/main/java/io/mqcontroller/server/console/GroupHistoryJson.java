package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.GroupsOverview.Life;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.proto.controller.Event;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import tools.jackson.core.JsonGenerator;

/** Writes what has happened to a group as JSON. A point of a lag is an array: time, milliseconds, bytes; -1 is not known. */
final class GroupHistoryJson {
    private GroupHistoryJson() {}

    static byte[] of(
            List<Event> events, SortedMap<BrokerId, List<LagHistory.Point>> lags, List<SendHistory.Rates> sends) {
        return ConsoleJson.bytes(json -> {
            json.writeStartObject();
            json.writeArrayPropertyStart("events");
            for (Event event : events) {
                RowJson.write(json, event);
            }
            json.writeEndArray();
            if (!sends.isEmpty()) {
                write(json, sends);
            }
            json.writeArrayPropertyStart("lags");
            for (Map.Entry<BrokerId, List<LagHistory.Point>> of : lags.entrySet()) {
                write(json, of.getKey(), of.getValue());
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /** A point is an array: time, acknowledged and failed sends per second. */
    private static void write(JsonGenerator json, List<SendHistory.Rates> sends) {
        json.writeArrayPropertyStart("sends");
        for (SendHistory.Rates rates : sends) {
            json.writeStartArray();
            json.writeNumber(rates.atWallMs());
            json.writeNumber(rates.acknowledged());
            json.writeNumber(rates.failed());
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    private static void write(JsonGenerator json, BrokerId id, List<LagHistory.Point> points) {
        json.writeStartObject();
        json.writeNumberProperty("id", id.value());
        json.writeArrayPropertyStart("points");
        for (LagHistory.Point point : points) {
            Life life = point.life();
            json.writeStartArray();
            json.writeNumber(point.atWallMs());
            json.writeNumber(life.lagMs());
            json.writeNumber(life.lagBytes());
            json.writeEndArray();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
