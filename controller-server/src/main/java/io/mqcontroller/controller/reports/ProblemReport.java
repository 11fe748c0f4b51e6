package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.GroupProblem.Severity;
import java.util.List;
import java.util.Map;

/**
 * What is wrong with all groups, as of one moment.
 *
 * @param groups all groups with a problem, the worst first
 * @param worst the first of them, explained
 */
public record ProblemReport(Summary summary, Map<GroupKey, Noted> groups, List<ExplainedProblem> worst) {
    /** More are not explained: nobody reads them, and they are sent each second. */
    public static final int MAX_EXPLAINED = 100;

    /** A problem in short, for long lists. */
    public record Noted(Reason reason, long sinceWallMs) {
        public Severity severity() {
            return reason.effect().severity();
        }
    }

    /**
     * The worst effect, in one sentence.
     *
     * @param code NO_LEADER, NO_GROUPS, ALL_WELL, or the name of the effect
     * @param text without the time: that is for the reader, whose time zone is not known here
     * @param sinceWallMs since when the first of these groups has been so, in ms since 1970; 0: it is not
     * @param affected groups of which the sentence speaks
     * @param groups all there are
     */
    public record Summary(
            String code,
            Severity severity,
            String text,
            long sinceWallMs,
            int affected,
            int groups,
            int critical,
            int warning,
            int info) {
        /** Whether nothing is wrong. */
        public boolean isWell() {
            return code.equals("ALL_WELL");
        }
    }
}
