package io.mqcontroller.wire.json;

import io.mqcontroller.proto.controller.ElectionPause;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.ProblemStep;

/** Lists where the JSON of problems and pauses differs from their messages. */
public final class ProblemJson {
    private static final JsonView<ProblemStep> STEP =
            JsonView.of(ProblemStep.getDefaultInstance()).nullIfEmpty("command", "risk");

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

    private ProblemJson() {}
}
