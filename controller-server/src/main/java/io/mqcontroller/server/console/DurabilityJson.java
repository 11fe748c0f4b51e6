package io.mqcontroller.server.console;

import com.fasterxml.jackson.core.JsonGenerator;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.Survival;
import java.io.IOException;

/** Writes a broker's durability settings, and what its group would survive, as JSON. */
final class DurabilityJson {
    private DurabilityJson() {}

    static void write(JsonGenerator json, Survival survival) throws IOException {
        json.writeStartObject();
        json.writeStringField("failure", survival.getFailure());
        json.writeStringField("verdict", survival.getVerdict());
        json.writeStringField("text", survival.getText());
        ConsoleJson.writeArray(json, "obstacles", survival.getObstaclesList(), JsonGenerator::writeString);
        ConsoleJson.writeArray(json, "settings", survival.getSettingsList(), JsonGenerator::writeString);
        json.writeEndObject();
    }

    /** Uses the keys and values of {@code broker.conf}, which the page shows unchanged. */
    static void writeSettings(JsonGenerator json, DurabilitySettings settings) throws IOException {
        json.writeObjectFieldStart("settings");
        json.writeBooleanField("allAckInSyncStateSet", settings.getAllAck());
        json.writeStringField("flushDiskType", settings.getSyncFlush() ? "SYNC_FLUSH" : "ASYNC_FLUSH");
        json.writeNumberField("inSyncReplicas", settings.getInSyncReplicas());
        json.writeNumberField("minInSyncReplicas", settings.getMinInSyncReplicas());
        json.writeBooleanField("cleanFileForciblyEnable", settings.getCleanForcibly());
        json.writeStringField("masterLeaseMode", settings.getLeaseMode());
        json.writeBooleanField("resendTruncatedMessages", settings.getResendTruncated());
        json.writeEndObject();
        ConsoleJson.writeArray(json, "settingWarnings", settings.getWarningsList(), JsonGenerator::writeString);
    }
}
