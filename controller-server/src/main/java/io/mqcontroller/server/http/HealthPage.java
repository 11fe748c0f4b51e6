package io.mqcontroller.server.http;

import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Serves health checks: 200 if all succeed, else 503. The body is JSON: {@code
 * {"status":"failed","failed":[{"check":"leader","message":"…"}]}}. With {@code ?verbose} it lists the successful checks too, and what is
 * wrong without deciding.
 */
public final class HealthPage implements HttpPage {
    private static final JsonFactory JSON =
            JsonFactory.builderWithJackson2Defaults().build();

    private final List<HealthCheck> checks;

    public HealthPage(List<HealthCheck> checks) {
        this.checks = List.copyOf(checks);
    }

    @Override
    public Answer answer(Query query) {
        Map<String, String> failed = new LinkedHashMap<>();
        Map<String, String> warnings = new LinkedHashMap<>();
        for (HealthCheck check : checks) {
            check.run().ifPresent(message -> (check.decisive() ? failed : warnings).put(check.name(), message));
        }
        return new Answer(
                failed.isEmpty() ? 200 : 503,
                "application/json; charset=utf-8",
                json(failed, warnings, query.verbose()));
    }

    private byte[] json(Map<String, String> failed, Map<String, String> warnings, boolean verbose) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            json.writeStartObject();
            json.writeStringProperty("status", failed.isEmpty() ? "ok" : "failed");
            writeFaults(json, "failed", failed);
            if (verbose) {
                if (!warnings.isEmpty()) {
                    writeFaults(json, "warnings", warnings);
                }
                json.writeArrayPropertyStart("passed");
                for (HealthCheck check : checks) {
                    if (!failed.containsKey(check.name()) && !warnings.containsKey(check.name())) {
                        json.writeString(check.name());
                    }
                }
                json.writeEndArray();
            }
            json.writeEndObject();
            json.writeRaw('\n');
        }
        return bytes.toByteArray();
    }

    private static void writeFaults(JsonGenerator json, String name, Map<String, String> faults) {
        json.writeArrayPropertyStart(name);
        for (Map.Entry<String, String> check : faults.entrySet()) {
            json.writeStartObject();
            json.writeStringProperty("check", check.getKey());
            json.writeStringProperty("message", check.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
