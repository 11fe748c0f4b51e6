package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.decide.GroupAssessment.Finding;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Unfitness;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Names the master as the suspect when all live slaves reject the history of its commit log. A slave compares only two logs, so it
 * cannot know which is the group's. The group's problems keep their codes, on which alerts depend.
 *
 * @param unfit the cause that a replica's agent reports
 */
@NullMarked
public record RejectedHistory(BrokerGroup group, LivenessView live, Function<BrokerId, Optional<Unfitness>> unfit) {
    public static final String RUNBOOK = "wrong-volume";

    public static RejectedHistory of(GroupAssessment assessment) {
        return new RejectedHistory(
                assessment.group(),
                assessment.live(),
                id -> assessment.agents().apply(id).unfit());
    }

    /** Makes a suspect master the cause of the lack of in-sync slaves. */
    Finding blame(Finding finding) {
        return lacksSlaves(finding.reason())
                ? suspect()
                        .map(master -> new Finding(finding.reason(), List.of(master)))
                        .orElse(finding)
                : finding;
    }

    /** The cause to show for a replica. Its agent cannot know that the other slaves agree. */
    Optional<Unfitness> causeOf(BrokerId id) {
        Optional<BrokerId> master = rejects(id) ? suspect() : Optional.empty();
        return master.isPresent()
                ? Unfitness.Code.LOG_FOREIGN.because(
                        "its commit log has another history than its master's; " + advice(master.get()))
                : unfit.apply(id);
    }

    /** What follows the group's name in the report of a problem whose cause is a suspect master; empty for other problems. */
    public static Optional<String> text(BrokerGroup group, Finding problem) {
        String effect = problem.reason() == Reason.TOO_FEW_IN_SYNC ? "accepts no writes: " : "cannot fail over: ";
        return group.master()
                .filter(master ->
                        lacksSlaves(problem.reason()) && problem.replicas().equals(List.of(master)))
                .map(master -> effect + advice(master));
    }

    private Optional<BrokerId> suspect() {
        List<BrokerId> witnesses = group.replicas().keySet().stream()
                .filter(id -> !group.isMaster(id) && live.isAlive(id))
                .toList();
        boolean unanimous = !witnesses.isEmpty() && witnesses.stream().allMatch(this::rejects);
        return group.master().filter(master -> unanimous);
    }

    private boolean rejects(BrokerId id) {
        return Unfitness.Code.LOG_FOREIGN.isCodeOf(unfit.apply(id));
    }

    private static boolean lacksSlaves(Reason reason) {
        return reason == Reason.TOO_FEW_IN_SYNC || reason == Reason.NO_OTHER_IN_SYNC;
    }

    private static String advice(BrokerId master) {
        return "all live slaves reject the commit log of master " + master
                + ", which may have a foreign volume or a wrong backup."
                + " Keep the slaves' stores, and check the master's";
    }
}
