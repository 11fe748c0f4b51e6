package io.mqcontroller.mqctl.group;

import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.StartingBroker;
import io.mqcontroller.proto.controller.WorkProgress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Renders the steps of brokers that take long. */
@NullMarked
public final class WorkReports {
    private WorkReports() {}

    public static void addTo(Report report, GroupStatus group) {
        for (ReplicaStatus replica : group.getReplicasList()) {
            catchUp(replica).ifPresent(report::line);
            replica.getWorkList().stream()
                    .filter(step -> !step.getCatchesUp())
                    .forEach(
                            step -> report.line("replica " + replica.getBrokerId() + " is " + describe(List.of(step))));
        }
    }

    /** The steps that keep a replica from serving as master, with one estimate for all. */
    public static Optional<String> catchUp(ReplicaStatus replica) {
        List<WorkProgress> steps = replica.getWorkList().stream()
                .filter(WorkProgress::getCatchesUp)
                .toList();
        return steps.isEmpty()
                ? Optional.empty()
                : Optional.of("replica " + replica.getBrokerId() + " is " + describe(steps));
    }

    public static String line(StartingBroker broker) {
        return "the broker of " + Groups.name(broker.getGroup()) + " at " + broker.getAddress() + " is "
                + describe(broker.getWorkList());
    }

    /** The steps run concurrently, so the longest one decides. */
    private static String describe(List<WorkProgress> steps) {
        String activities = steps.stream().map(WorkReports::activity).collect(Collectors.joining(", and "));
        if (steps.stream().anyMatch(WorkProgress::getStalled)) {
            return activities + "; no progress in the last minute";
        }
        return steps.stream()
                .filter(WorkProgress::hasRemainingMs)
                .map(WorkProgress::getRemainingMs)
                .max(Long::compare)
                .map(ms -> activities + "; remaining: about " + Units.duration(Math.max(1, ms / 1_000) * 1_000))
                .orElse(activities);
    }

    private static String activity(WorkProgress step) {
        if (step.getTotal() == 0) {
            return step.getActivity() + " (" + Units.duration(step.getElapsedMs()) + " so far)";
        }
        String total =
                step.getUnit().equals("bytes") ? Units.bytes(step.getTotal()) : step.getTotal() + " " + step.getUnit();
        return step.getActivity() + " (" + (long) (100.0 * (double) step.getDone() / (double) step.getTotal()) + "% of "
                + total + ")";
    }
}
