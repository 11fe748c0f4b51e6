package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import java.util.List;
import java.util.Optional;

/**
 * What is wrong with a group, in words, and what to do about it.
 *
 * @param sinceWallMs since when it has had this effect, in ms since 1970
 * @param text a sentence that begins with the group's name
 * @param replicas those that the text and the steps speak of
 * @param steps in order of the harm that they can do
 * @param runbook path of its page on the HTTP port of each controller
 */
public record ExplainedProblem(
        GroupKey group,
        Reason reason,
        long sinceWallMs,
        String text,
        Optional<BrokerId> master,
        List<BrokerId> syncStateSet,
        List<Mentioned> replicas,
        List<Step> steps,
        String runbook) {
    public ExplainedProblem {
        syncStateSet = List.copyOf(syncStateSet);
        replicas = List.copyOf(replicas);
        steps = List.copyOf(steps);
    }

    /** A replica as the text shows it. */
    public record Mentioned(BrokerId id, String address, boolean alive, boolean inSync) {}

    /**
     * Something that an operator can do.
     *
     * @param command ready to copy into a shell; empty if no command does it
     * @param risk what may be lost by it; empty: nothing
     */
    public record Step(Kind kind, String text, String command, String risk) {}

    /** Kind of a step. Its name is a code that users rely on. */
    public enum Kind {
        LOOK,
        START_REPLICAS,
        ADD_REPLICA,
        REPAIR_LOG,
        FREE_DISK_SPACE,
        FORESEE_FIRST_ELECTION,
        REMOVE_REPLICA,
        EXPECT_ONE_REPLICA,
        LIST_TRUNCATED,
        RESEND_TRUNCATED,
        DISMISS_LOSS,
        RESUME_ELECTIONS,
        FORESEE_UNCLEAN_ELECTION,
        ELECT_WITH_LOSS,
        /** This step and the next come only from a leader of an older release. */
        ALLOW_UNCLEAN_ELECTION,
        FORBID_UNCLEAN_ELECTION,
        REMOVE_GROUP,
        STOP_COPY
    }
}
