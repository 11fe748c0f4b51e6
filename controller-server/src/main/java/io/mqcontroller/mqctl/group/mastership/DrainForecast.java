package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Dry run of a drain: which masters would move, and which could not. */
final class DrainForecast {
    private final Predicate<ReplicaStatus> meant;
    private final Report report = new Report("DrainForeseen");
    private final List<Object> replicas = new ArrayList<>();
    private boolean possible = true;

    /** @param meant who would be drained */
    DrainForecast(List<GroupStatus> groups, Predicate<ReplicaStatus> meant) {
        this.meant = meant;
        for (GroupStatus group : groups) {
            group.getReplicasList().stream().filter(meant).forEach(replica -> add(group, replica));
        }
        report.field("possible", possible).field("replicas", replicas);
    }

    /** Whether all masters among them could hand over now. */
    boolean isPossible() {
        return possible;
    }

    Report report() {
        return report;
    }

    private void add(GroupStatus group, ReplicaStatus replica) {
        String name = "broker " + replica.getBrokerId() + " of " + Groups.name(group.getGroup());
        boolean master = replica.getBrokerId() == group.getMaster();
        List<Long> heirs = new ArrayList<>(group.getAssessment().getSuccessorsList());
        group.getReplicasList().stream()
                .filter(meant)
                .map(ReplicaStatus::getBrokerId)
                .forEach(heirs::remove);
        possible &= !master || !heirs.isEmpty();
        report.line("would be drained: " + name + (master ? effect(group, replica, heirs) : ""));
        replicas.add(Report.object("replica", name, "master", master, "couldTakeOver", heirs));
    }

    private String effect(GroupStatus group, ReplicaStatus master, List<Long> heirs) {
        if (!master.getAgent()) {
            return "; it is master, and cannot switch over without the agent";
        }
        String obstacles = Groups.switchoverObstacles(group, meant.negate());
        return heirs.isEmpty()
                ? "; it is master, and no other replica can take over now"
                        + (obstacles.isEmpty() ? "" : ": " + obstacles)
                : "; it is master, and could switch over to " + heirs;
    }
}
