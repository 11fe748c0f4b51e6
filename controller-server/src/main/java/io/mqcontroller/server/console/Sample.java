package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.reports.BrokersReport;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import java.util.Optional;
import java.util.Set;

/**
 * A data point of the console's charts.
 *
 * @param groupsWithoutMaster that had one, or whose master is dead; -1 without a leader, for then no master that dies is
 *     recorded
 * @param replicasDead -1 if this controller neither leads nor was told by the leader
 * @param lagMs of the slave that is furthest behind, as far as that is known; -1 if it is not
 */
record Sample(long atWallMs, int groupsWithoutMaster, int replicasDead, long lagMs) {
    /** @param told by the leader, to one that does not lead */
    static Sample of(ControllerView view, Optional<BrokersReport> told, long atWallMs) {
        if (told.isPresent() && !view.leading()) {
            BrokersReport report = told.get();
            return new Sample(atWallMs, withoutMaster(report), report.replicasDead(), report.longestLagMs());
        }
        boolean leading = view.leading();
        return new Sample(
                atWallMs,
                leading || view.leader().isPresent() ? view.groupsWithoutMaster() + view.groupsWithDeadMaster() : -1,
                leading ? view.replicas() - view.replicasAlive() : -1,
                leading ? view.agents().longestLagMs() : -1);
    }

    /** Failing sends or deliveries and dropped messages are critical too, but such a group has a master. */
    private static int withoutMaster(BrokersReport report) {
        long failing = report.problems().groups().values().stream()
                .map(problem -> problem.reason().effect())
                .filter(Set.of(
                        Effect.FAILING_SENDS,
                        Effect.FAILING_DELIVERIES,
                        Effect.DELETED_MESSAGES,
                        Effect.DROPPED_MESSAGES)::contains)
                .count();
        return report.problems().summary().getCritical() - (int) failing;
    }
}
