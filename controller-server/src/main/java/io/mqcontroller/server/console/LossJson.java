package io.mqcontroller.server.console;

import com.fasterxml.jackson.core.JsonGenerator;
import io.mqcontroller.proto.controller.MessageLoss;
import io.mqcontroller.proto.controller.TruncatedTopic;
import io.mqcontroller.proto.controller.TruncationSummary;
import java.io.IOException;

/** Writes a message loss as JSON. It holds counts, and never the content of a message. */
final class LossJson {
    private LossJson() {}

    static void write(JsonGenerator json, MessageLoss loss) throws IOException {
        json.writeStartObject();
        json.writeStringField("id", loss.getId());
        json.writeNumberField("replica", loss.getBrokerId());
        json.writeStringField("state", loss.getState());
        json.writeNumberField("at", loss.getAtWallMs());
        json.writeNumberField("bytes", loss.getBytes());
        if (loss.hasTruncation()) {
            write(json, loss.getTruncation());
        }
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, TruncationSummary tail) throws IOException {
        json.writeObjectFieldStart("truncation");
        json.writeStringField("directory", tail.getDirectory());
        json.writeNumberField("messages", tail.getMessages());
        json.writeNumberField("resentMessages", tail.getResentMessages());
        json.writeStringField("resendError", tail.getResendError());
        json.writeNumberField("unreadableBytes", tail.getUnreadableBytes());
        json.writeNumberField("firstStoredAt", tail.getFirstStoredWallMs());
        json.writeNumberField("lastStoredAt", tail.getLastStoredWallMs());
        json.writeNumberField("topicCount", tail.getTopicCount());
        json.writeArrayFieldStart("topics");
        for (TruncatedTopic topic : tail.getTopicsList()) {
            json.writeStartObject();
            json.writeStringField("name", topic.getTopic());
            json.writeNumberField("messages", topic.getMessages());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
