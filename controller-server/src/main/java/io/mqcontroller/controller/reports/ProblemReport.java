package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.GroupProblem.Severity;
import io.mqcontroller.proto.controller.GroupProblems;
import java.util.Map;

/**
 * What is wrong with all groups, as of one moment.
 *
 * @param summary explains the worst problems; its runbooks are paths
 * @param groups all groups with a problem, the worst first
 */
public record ProblemReport(GroupProblems summary, Map<GroupKey, Noted> groups) {
    /** More are not explained: nobody reads them, and they are sent each second. */
    public static final int MAX_EXPLAINED = 100;

    /** A problem in short, for long lists. */
    public record Noted(Reason reason, long sinceWallMs) {
        public Severity severity() {
            return reason.effect().severity();
        }
    }
}
