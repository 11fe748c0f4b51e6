package io.mqcontroller.server.console;

import com.fasterxml.jackson.core.JsonGenerator;
import io.mqcontroller.controller.reports.ExplainedProblem;
import io.mqcontroller.controller.reports.ProblemReport;
import io.mqcontroller.controller.state.ElectionPause;
import java.io.IOException;
import java.util.Optional;

/** Writes what is wrong with groups as JSON. Codes are stable, texts are not. */
final class ProblemJson {
    private ProblemJson() {}

    /** @param pause of all groups */
    static String text(ProblemReport report, Optional<ElectionPause> pause) {
        return ConsoleJson.text(json -> {
            json.writeStartObject();
            write(json, report.summary());
            RowJson.writePause(json, pause);
            json.writeArrayFieldStart("worst");
            for (ExplainedProblem problem : report.worst()) {
                write(json, problem);
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void write(JsonGenerator json, ProblemReport.Summary summary) throws IOException {
        json.writeStringField("code", summary.code());
        json.writeStringField("severity", summary.severity().code());
        json.writeStringField("text", summary.text());
        json.writeNumberField("since", summary.sinceWallMs());
        json.writeNumberField("affected", summary.affected());
        json.writeNumberField("groups", summary.groups());
        json.writeNumberField("critical", summary.critical());
        json.writeNumberField("warning", summary.warning());
        json.writeNumberField("info", summary.info());
    }

    /** A problem in short. */
    static void write(JsonGenerator json, ProblemReport.Noted noted) throws IOException {
        json.writeStartObject();
        json.writeStringField("code", noted.reason().name());
        json.writeStringField("severity", noted.severity().code());
        json.writeNumberField("since", noted.sinceWallMs());
        json.writeStringField("effect", noted.reason().effect().name());
        json.writeEndObject();
    }

    static void write(JsonGenerator json, ExplainedProblem problem) throws IOException {
        json.writeStartObject();
        RowJson.writeKey(json, problem.group());
        json.writeStringField("code", problem.reason().name());
        json.writeStringField("severity", problem.reason().effect().severity().code());
        json.writeNumberField("since", problem.sinceWallMs());
        json.writeStringField("text", problem.text());
        RowJson.writeId(json, "master", problem.master());
        RowJson.writeIds(json, "syncStateSet", problem.syncStateSet());
        json.writeArrayFieldStart("replicas");
        for (ExplainedProblem.Mentioned replica : problem.replicas()) {
            json.writeStartObject();
            json.writeNumberField("id", replica.id().value());
            json.writeStringField("address", replica.address());
            json.writeBooleanField("alive", replica.alive());
            json.writeBooleanField("inSync", replica.inSync());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("steps");
        for (ExplainedProblem.Step step : problem.steps()) {
            json.writeStartObject();
            json.writeStringField("code", step.kind().name());
            json.writeStringField("text", step.text());
            json.writeStringField("command", step.command());
            json.writeStringField("risk", step.risk());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeStringField("runbook", problem.runbook());
        json.writeEndObject();
    }
}
