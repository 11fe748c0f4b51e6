package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.text.Plural;
import java.util.ArrayList;
import java.util.List;

/** Dry run of the first election in a group whose replicas bring data: what would be lost with the given replica as master. */
final class FirstElectionForecast {
    private FirstElectionForecast() {}

    static void addTo(Report report, GroupStatus group, long target) {
        long end = Groups.findReplica(group, target)
                .map(ReplicaStatus::getMaxOffset)
                .orElse(-1L);
        long lacks = 0;
        List<Object> replicas = new ArrayList<>();
        for (ReplicaStatus replica : group.getReplicasList()) {
            lacks = Math.max(lacks, replica.getMaxOffset() - Math.max(0, end));
            replicas.add(Report.object(
                    "id",
                    replica.getBrokerId(),
                    "address",
                    replica.getAddress(),
                    "maxOffset",
                    replica.getMaxOffset() < 0 ? null : replica.getMaxOffset()));
            report.line("replica " + replica.getBrokerId() + " at " + replica.getAddress()
                    + (replica.getMaxOffset() < 0
                            ? ": the end of its commit log is unknown"
                            : ": its commit log ends at " + replica.getMaxOffset()));
        }
        report.field("replicas", replicas).field("lacksBytes", lacks);
        if (lacks > 0) {
            report.line(
                    "replica " + target + " lacks " + Plural.count(lacks, "byte")
                            + " that another replica has; that data would be lost",
                    Tone.BAD);
        }
        report.line(
                "a replica that has not started yet may hold more messages, which would also be lost", Tone.WARNING);
    }
}
