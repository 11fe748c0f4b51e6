package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.Comparator;
import java.util.Optional;

/** Estimates what an unclean election would lose, from the offsets that the members of the SyncStateSet last reported. */
final class LossForecast {
    private LossForecast() {}

    static void addTo(Report report, GroupStatus group, long target) {
        report.line(
                "the changes of topics, groups, users, ACLs and consumer offsets that it has missed would be undone",
                Tone.WARNING);
        long end = Groups.findReplica(group, target)
                .map(ReplicaStatus::getMaxOffset)
                .orElse(-1L);
        Optional<ReplicaStatus> longest = group.getReplicasList().stream()
                .filter(replica ->
                        knownEnd(replica) >= 0 && (replica.getBrokerId() != target || knownEnd(replica) > end))
                .filter(replica -> group.getSyncStateSetList().contains(replica.getBrokerId()))
                .max(Comparator.comparingLong(LossForecast::knownEnd));
        if (end < 0 || longest.isEmpty()) {
            report.field("lacksBytes", null)
                    .line("the size of the loss is unknown: the leader lacks the offsets to compare", Tone.BAD);
            return;
        }
        long lacks = Math.max(0, knownEnd(longest.get()) - end);
        report.field("lacksBytes", lacks)
                .line(
                        "it lacks at least " + Units.bytes(lacks) + ": its commit log ends at " + end + ", and replica "
                                + longest.get().getBrokerId() + " last reported " + knownEnd(longest.get()),
                        Tone.BAD)
                .line("messages written after that report would be lost too");
    }

    /** The most that the replica has ever reported, or -1. */
    private static long knownEnd(ReplicaStatus replica) {
        return replica.getKnownMaxOffset() > 0 ? replica.getKnownMaxOffset() : replica.getMaxOffset();
    }
}
