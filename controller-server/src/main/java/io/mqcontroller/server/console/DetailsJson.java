package io.mqcontroller.server.console;

import com.fasterxml.jackson.core.JsonGenerator;
import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.Flapping;
import io.mqcontroller.proto.controller.GroupDetails;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.Reason;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.server.messages.ProblemAnswers;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Writes the details of a group, as the leader tells them, as JSON. */
final class DetailsJson {
    private DetailsJson() {}

    static byte[] of(GroupDetails details) {
        return ConsoleJson.bytes(json -> {
            json.writeStartObject();
            json.writeStringField("cluster", details.getGroup().getCluster());
            json.writeStringField("name", details.getGroup().getBrokerName());
            json.writeNumberField("leaseLeftMs", details.getLeaseLeftMs());
            json.writeBooleanField("leaseGivenBack", details.getLeaseGivenBack());
            json.writeStringField("trouble", details.getTrouble());
            write(json, "troubleReason", details.getTroubleReason());
            json.writeArrayFieldStart("replicas");
            for (ReplicaDetails replica : details.getReplicasList()) {
                write(json, replica);
            }
            json.writeEndArray();
            if (details.hasProblem()) {
                json.writeFieldName("problem");
                ProblemJson.write(json, ProblemAnswers.read(details.getProblem()));
            }
            if (details.hasReplicaProblem() && !details.getReplicaProblem().equals(details.getProblem())) {
                json.writeFieldName("replicaProblem");
                ProblemJson.write(json, ProblemAnswers.read(details.getReplicaProblem()));
            }
            ConsoleJson.writeArray(json, "losses", details.getLossesList(), LossJson::write);
            ConsoleJson.writeArray(json, "survives", details.getSurvivesList(), DurabilityJson::write);
            if (details.getFlapping().getFlapping()) {
                write(json, details.getFlapping());
            }
            json.writeEndObject();
        });
    }

    private static void write(JsonGenerator json, Flapping flapping) throws IOException {
        json.writeObjectFieldStart("flapping");
        json.writeNumberField("elections", flapping.getElections());
        json.writeNumberField("windowMs", flapping.getWindowMs());
        json.writeNumberField("backoffMs", flapping.getBackoffMs());
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, ReplicaDetails replica) throws IOException {
        json.writeStartObject();
        json.writeNumberField("id", replica.getBrokerId());
        json.writeStringField("address", replica.getAddress());
        json.writeStringField("haAddress", replica.getHaAddress());
        json.writeBooleanField("agent", replica.getAgent());
        json.writeBooleanField("alive", replica.getAlive());
        json.writeNumberField("silentMs", replica.getSilentMs());
        json.writeNumberField("timeoutMs", replica.getTimeoutMs());
        json.writeNumberField("lastEpoch", replica.getLastEpoch());
        if (replica.hasMinOffset()) {
            json.writeNumberField("minOffset", replica.getMinOffset());
            json.writeBooleanField("lacksBacklog", replica.getLacksBacklog());
        }
        json.writeNumberField("maxOffset", replica.getMaxOffset());
        json.writeNumberField("confirmOffset", replica.getConfirmOffset());
        json.writeStringField("notElectable", replica.getNotElectable());
        write(json, "notElectableReason", replica.getNotElectableReason());
        json.writeStringField("notInSync", replica.getNotInSync());
        write(json, "notInSyncReason", replica.getNotInSyncReason());
        json.writeArrayFieldStart("heardThrough");
        for (String node : replica.getHeardThroughList()) {
            json.writeString(node);
        }
        json.writeEndArray();
        if (replica.getRole() != AgentRole.AGENT_ROLE_UNSPECIFIED) {
            json.writeStringField("role", replica.getRole().name().toLowerCase(Locale.ROOT));
            json.writeNumberField("leaseRemainingMs", replica.getLeaseRemainingMs());
            json.writeNumberField("fencings", replica.getFencings());
        }
        if (replica.hasDurability()) {
            DurabilityJson.writeSettings(json, replica.getDurability());
        }
        write(json, replica.getLag());
        json.writeEndObject();
    }

    /** The code and values of a text, for other languages; left out if there is no text. */
    private static void write(JsonGenerator json, String name, Reason reason) throws IOException {
        if (!reason.getCode().isEmpty()) {
            json.writeObjectFieldStart(name);
            json.writeStringField("code", reason.getCode());
            for (Map.Entry<String, String> value : new TreeMap<>(reason.getValuesMap()).entrySet()) {
                json.writeStringField(value.getKey(), value.getValue());
            }
            json.writeEndObject();
        }
    }

    /** What is not known is left out. */
    private static void write(JsonGenerator json, SlaveLag lag) throws IOException {
        if (lag.hasBytes()) {
            json.writeNumberField("lagBytes", lag.getBytes());
        }
        if (lag.hasMs()) {
            json.writeNumberField("lagMs", lag.getMs());
        }
        if (lag.hasMessages()) {
            json.writeNumberField("lagMessages", lag.getMessages());
        }
        if (lag.getAheadBytes() > 0) {
            json.writeNumberField("aheadBytes", lag.getAheadBytes());
        }
        if (lag.getSource() == LagSource.CONNECTED || lag.getSource() == LagSource.NOT_CONNECTED) {
            json.writeBooleanField("connected", lag.getSource() == LagSource.CONNECTED);
        }
    }
}
