package io.mqcontroller.server.console;

import io.mqcontroller.controller.reports.ProblemReport;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.MentionedReplica;
import io.mqcontroller.wire.json.Fields;
import io.mqcontroller.wire.json.JsonView;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** Writes what is wrong with groups as JSON. Codes are stable, texts are not. */
final class ProblemJson {
    private static final JsonView<MentionedReplica> REPLICA =
            JsonView.of(MentionedReplica.getDefaultInstance()).rename("brokerId", "id");

    /** The runbook is on this controller, also if the leader has named its own. */
    static final JsonView<GroupProblem> PROBLEM = JsonView.of(GroupProblem.getDefaultInstance())
            .group("name", GroupProblem::getGroup)
            .rename("sinceWallMs", "since")
            .nullIfEmpty("master")
            .absentIfEmpty("detail")
            .set("replicas", problem -> REPLICA.fields(problem.getReplicasList()))
            .set("runbook", problem -> problem.getRunbook().replaceFirst(".*(?=/runbooks/)", ""));

    private static final JsonView<GroupProblems> SUMMARY = JsonView.of(GroupProblems.getDefaultInstance())
            .rename("sinceWallMs", "since")
            .set("worst", problems -> PROBLEM.fields(problems.getWorstList()));

    private ProblemJson() {}

    /** @param pause of all groups */
    static String text(ProblemReport report, Optional<ElectionPause> pause) {
        Map<String, Object> fields = SUMMARY.fields(report.summary());
        pause.ifPresent(paused -> fields.put("pause", RowJson.fields(paused)));
        return ConsoleJson.text(json -> Fields.write(json, fields));
    }

    /** A problem in short. */
    static void write(JsonGenerator json, ProblemReport.Noted noted) {
        json.writeStartObject();
        json.writeStringProperty("code", noted.reason().name());
        json.writeStringProperty("severity", noted.severity().code());
        json.writeNumberProperty("since", noted.sinceWallMs());
        json.writeStringProperty("effect", noted.reason().effect().name());
        json.writeStringProperty("state", noted.reason().condition().code());
        json.writeEndObject();
    }
}
