package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.DroppedMessages;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.HeldFiles;
import io.mqcontroller.proto.controller.PullCounts;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.shared.broker.Measurements;
import io.mqcontroller.shared.text.Plural;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Renders what the agents of a group measure. */
@NullMarked
final class HealthReports {
    private HealthReports() {}

    static void addTo(Report report, GroupStatus group) {
        for (ReplicaStatus replica : group.getReplicasList()) {
            String name = "replica " + replica.getBrokerId();
            ReplicaHealth health = replica.getHealth();
            SendCounts sends = health.getRecentSends();
            if (health.getSendsFail() || !sends.equals(SendCounts.getDefaultInstance())) {
                report.line(
                        "sends to " + name + " in the last 10 s: " + sends.getAcknowledged() + " acknowledged, "
                                + sends.getLate() + " late, " + sends.getRejected() + " rejected, "
                                + sends.getAbandoned() + " abandoned, " + sends.getInvalid() + " invalid"
                                + (health.getSendFailure().isEmpty()
                                        ? ""
                                        : "; the last failure: " + health.getSendFailure()),
                        health.getSendsFail() ? Tone.BAD : Tone.NONE);
            }
            addPulls(report, name, health);
            addDeliveries(report, name, health);
            if (replica.hasClockSkewMs()) {
                report.line(
                        "the clock of " + name + " is " + Units.duration(Math.abs(replica.getClockSkewMs()))
                                + (replica.getClockSkewMs() > 0 ? " ahead of" : " behind") + " the others'",
                        Tone.WARNING);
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

    private static void addPulls(Report report, String name, ReplicaHealth health) {
        PullCounts pulls = health.getRecentPulls();
        if (pulls.equals(PullCounts.getDefaultInstance())) {
            return;
        }
        String rejections = pulls.getRejected() == 0
                ? ""
                : "; " + Math.round(100.0 * pulls.getRejected() / (pulls.getRejected() + (double) pulls.getServed()))
                        + "% of the valid ones were rejected, the last because: " + health.getPullFailure();
        report.line(
                "pulls and pops from " + name + " in the last 10 s: " + pulls.getServed() + " served, "
                        + pulls.getRejected() + " rejected, " + pulls.getInvalid() + " invalid" + rejections,
                health.getPullsFail() ? Tone.BAD : Tone.NONE);
    }

    private static void addDeliveries(Report report, String name, ReplicaHealth health) {
        String ages = Measurements.byKind(health.getOverdue()).entrySet().stream()
                .filter(age -> age.getValue() > 0)
                .map(age -> age.getKey() + " " + Units.duration(age.getValue()))
                .collect(Collectors.joining(", "));
        if (!ages.isEmpty()) {
            report.line(
                    "the oldest due messages on " + name + " have been waiting: " + ages,
                    health.getDeliveriesOverdue() ? Tone.BAD : Tone.NONE);
        }
        if (health.hasDropped()) {
            DroppedMessages dropped = health.getDropped();
            report.line(
                    name + " has dropped " + Plural.count(dropped.getCount(), "message") + ", the last at "
                            + Problems.since(dropped.getLastWallMs()) + ": " + dropped.getLast(),
                    Tone.BAD);
        }
        if (health.hasRetentionHold()) {
            HeldFiles held = health.getRetentionHold();
            report.line(name + " keeps " + Units.bytes(held.getBytes()) + " of expired commit log files for "
                    + held.getCause()
                    + (held.getUntilWallMs() == 0 ? "" : ", until " + Problems.since(held.getUntilWallMs())));
        }
    }
}
