package io.mqcontroller.server.console;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.Event;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/**
 * The whole state of the console page at one moment, as compressed JSON.
 *
 * @param cursor where the stream of events goes on from here
 */
record PageState(String cursor, byte[] gzipped) {
    static PageState of(
            String cursor,
            String nodes,
            String problems,
            Collection<GroupRow> rows,
            Collection<Event> events,
            Collection<Sample> samples) {
        return new PageState(cursor, gzip(ConsoleJson.bytes(json -> {
            json.writeStartObject();
            json.writeStringProperty("cursor", cursor);
            json.writeName("nodes");
            json.writeRawValue(nodes);
            json.writeName("problems");
            json.writeRawValue(problems);
            json.writeArrayPropertyStart("groups");
            for (GroupRow row : rows) {
                RowJson.write(json, row);
            }
            json.writeEndArray();
            json.writeArrayPropertyStart("history");
            for (Event event : events) {
                RowJson.write(json, event);
            }
            json.writeEndArray();
            json.writeArrayPropertyStart("samples");
            for (Sample sample : samples) {
                RowJson.write(json, sample);
            }
            json.writeEndArray();
            json.writeEndObject();
        })));
    }

    /** The changed and removed groups as JSON, for an event of the stream. */
    static String ofChange(List<GroupRow> changed, List<GroupKey> removed) {
        return ConsoleJson.text(json -> {
            json.writeStartObject();
            json.writeArrayPropertyStart("changed");
            for (GroupRow row : changed) {
                RowJson.write(json, row);
            }
            json.writeEndArray();
            json.writeArrayPropertyStart("removed");
            for (GroupKey key : removed) {
                json.writeStartObject();
                RowJson.writeKey(json, key);
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    static byte[] gzip(byte[] plain) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(plain);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return bytes.toByteArray();
    }
}
