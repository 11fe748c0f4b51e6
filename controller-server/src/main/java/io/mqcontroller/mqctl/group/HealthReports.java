package io.mqcontroller.mqctl.group;

import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.GroupDetails;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.SendCounts;
import org.jspecify.annotations.NullMarked;

/** Renders what the agents of a group measure. */
@NullMarked
final class HealthReports {
    private HealthReports() {}

    static void addTo(Report report, GroupDetails group) {
        for (ReplicaDetails replica : group.getReplicasList()) {
            String name = "replica " + replica.getBrokerId();
            ReplicaHealth health = replica.getHealth();
            SendCounts sends = health.getRecentSends();
            if (!sends.equals(SendCounts.getDefaultInstance())) {
                report.line(
                        "sends to " + name + " in the last 10 s: " + sends.getAcknowledged() + " acknowledged, "
                                + sends.getLate() + " late, " + sends.getRejected() + " rejected, "
                                + sends.getAbandoned() + " abandoned, " + sends.getInvalid() + " invalid"
                                + (health.getSendFailure().isEmpty()
                                        ? ""
                                        : "; the last failure: " + health.getSendFailure()),
                        health.getSendsFail() ? Tone.BAD : Tone.NONE);
            }
            if (health.getSlowDisk()) {
                report.line(
                        "the commit log of " + name + " waits up to " + Units.duration(health.getSyncWaitMs())
                                + " for a sync",
                        Tone.WARNING);
            }
            health.getFailedChecksList()
                    .forEach(check -> report.line(
                            name + " cannot use "
                                    + (check.getBrokerId() == 0
                                            ? "the name server "
                                            : "replica " + check.getBrokerId() + " at ")
                                    + check.getAddress() + ": " + check.getReason(),
                            Tone.WARNING));
        }
    }
}
