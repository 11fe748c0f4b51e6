package io.mqcontroller.wire.json;

import io.mqcontroller.proto.controller.ElectionPause;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.MentionedReplica;
import io.mqcontroller.proto.controller.ProblemStep;
import io.mqcontroller.proto.controller.WaitingHost;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists where the JSON of problems, pauses and waiting hosts differs from their messages. */
public final class ProblemJson {
    private static final JsonView<ProblemStep> STEP =
            JsonView.of(ProblemStep.getDefaultInstance()).nullIfEmpty("command", "risk");

    private static final JsonView<MentionedReplica> REPLICA =
            JsonView.of(MentionedReplica.getDefaultInstance()).rename("brokerId", "id");

    public static final JsonView<GroupProblem> PROBLEM = JsonView.of(GroupProblem.getDefaultInstance())
            .group("group", GroupProblem::getGroup)
            .time("sinceWallMs", "since")
            .set("steps", problem -> STEP.fields(problem.getStepsList()))
            .omit("master", "syncStateSet", "replicas");

    public static final JsonView<GroupProblems> SUMMARY = JsonView.of(GroupProblems.getDefaultInstance())
            .time("sinceWallMs", "since")
            .set("worst", problems -> PROBLEM.fields(problems.getWorstList()));

    public static final JsonView<ElectionPause> PAUSE = JsonView.of(ElectionPause.getDefaultInstance())
            .time("sinceWallMs", "since")
            .time("untilWallMs", "until");

    public static final JsonView<WaitingHost> WAITING = JsonView.of(WaitingHost.getDefaultInstance())
            .group("group", WaitingHost::getGroup)
            .nullIfEmpty("brokerId")
            .time("sinceWallMs", "since");

    private ProblemJson() {}

    /** A problem with the replicas of which its text speaks. */
    static Map<String, @Nullable Object> withReplicas(GroupProblem problem) {
        Map<String, @Nullable Object> fields = PROBLEM.fields(problem);
        fields.put("master", problem.getMaster() == 0 ? null : problem.getMaster());
        fields.put("replicas", REPLICA.fields(problem.getReplicasList()));
        return fields;
    }
}
