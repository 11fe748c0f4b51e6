package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.group.WorkReports;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Pauses;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.CompanionState;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.json.DurabilityView;
import io.mqcontroller.wire.json.GroupJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Renders all that the leader knows of one group. */
@NullMarked
public final class GroupDescription {
    private GroupDescription() {}

    public static Report of(GroupStatus group) {
        Report report =
                new Report("Group").field("group", GroupReports.withDifferingSettings(GroupJson.fields(group), group));
        report.line(headline(group));
        report.line("master " + (group.getMaster() == 0 ? "none" : group.getMaster()) + " under masterEpoch "
                + group.getMasterEpoch() + "; SyncStateSet " + GroupReports.setOf(group) + " under syncStateSetEpoch "
                + group.getSyncStateSetEpoch());
        if (group.getLeaseGivenBack()) {
            report.line("the master has released its lease and accepts no more writes in this epoch");
        } else if (group.getLeaseLeftMs() > 0) {
            report.line("the master holds a lease, valid for another " + group.getLeaseLeftMs()
                    + " ms and renewed by each heartbeat");
        }
        if (!group.getTrouble().isEmpty()) {
            report.line(group.getTrouble(), Tone.BAD);
        }
        group.getReplicasList().forEach(replica -> addFaults(report, replica));
        WorkReports.addTo(report, group);
        HealthReports.addTo(report, group);
        new ReplicationLinks(group).addTo(report);
        addIncidents(report, group);
        report.table(replicas(group));
        GroupStates.masterOf(group).ifPresent(master -> explainOlderEpochs(report, group, master));
        addByReplicas(report, group, replica -> replica.hasDurability() ? text(replica.getDurability()) : "");
        addByReplicas(report, group, replica -> text(replica.getCompanion()));
        for (SurvivalQuestion question : SurvivalQuestion.values()) {
            question.addTo(report, group);
        }
        addRisks(report, group);
        if (group.hasProblem()) {
            Problems.addSteps(report, group.getProblem());
        }
        return report;
    }

    private static void explainOlderEpochs(Report report, GroupStatus group, ReplicaStatus master) {
        group.getReplicasList().stream()
                .filter(slave -> slave.getAlive()
                        && group.getSyncStateSetList().contains(slave.getBrokerId())
                        && slave.getMaxOffset() == master.getMaxOffset()
                        && slave.getLastEpoch() >= 0
                        && slave.getLastEpoch() < master.getLastEpoch())
                .forEach(slave -> report.line("replica " + slave.getBrokerId()
                        + " is at the master's offset; an older LOG EPOCH is normal while no messages arrive"));
    }

    private static void addIncidents(Report report, GroupStatus group) {
        if (group.hasReplicaProblem()
                && !group.getReplicaProblem()
                        .getCode()
                        .equals(group.getProblem().getCode())) {
            report.line(
                    group.getReplicaProblem().getText(),
                    Problems.toneOf(group.getReplicaProblem().getSeverity()));
        }
        Loss.recordedIn(group).forEach(loss -> report.line(loss.line()));
        if (group.hasLost()) {
            report.line("the group has " + GroupReports.total(group.getLost()), Tone.BAD);
        }
        if (group.hasPause()) {
            report.line(Pauses.line(group.getPause()));
        }
    }

    private static void addRisks(Report report, GroupStatus group) {
        if (group.getRisksCount() > 0) {
            report.line("Risks:");
        }
        for (Risk risk : group.getRisksList()) {
            report.line("  " + Cell.text(risk.getText()).shown(), Problems.toneOf(risk.getSeverity()));
            if (!risk.getRemedy().isEmpty() && !risk.getRemedy().startsWith("mqctl group describe")) {
                report.line("    -> " + risk.getRemedy().replace("GROUP", Groups.name(group.getGroup())));
            }
        }
    }

    private static void addFaults(Report report, ReplicaStatus replica) {
        String name = "replica " + replica.getBrokerId();
        if (replica.hasDown()) {
            report.line(name + " is down: " + replica.getDown().getText(), Tone.BAD);
        }
        // Of a replica outside the set, the reason why it is not in sync is also why it is unfit.
        if (!replica.getNotInSync().isEmpty()) {
            report.line(name + " is not in sync: " + replica.getNotInSync(), Tone.WARNING);
        } else if (replica.getAlive() && !replica.getUnfit().isEmpty()) {
            report.line(name + " is unfit to be master: " + replica.getUnfit(), Tone.WARNING);
        }
        for (String address : replica.getRejectedCopiesList()) {
            report.line(
                    "the broker at " + address + " is rejected: it has the identity of " + name
                            + ", so one store is a copy of the other",
                    Tone.WARNING);
        }
        if (LogCheck.isDamaged(replica)) {
            report.line(
                    "the commit log of " + name + " is corrupt: "
                            + replica.getLogComparison().getDamage(),
                    Tone.BAD);
        }
        LogCheck.coverage(replica).ifPresent(report::line);
        if (!replica.getCutOff().isEmpty()) {
            report.line(name + ": " + replica.getCutOff());
        }
        if (replica.getLacksBacklog()) {
            report.line(GroupReports.missingBeginning(replica) + " while it is master", Tone.WARNING);
        }
    }

    /** Replicas with the same text share a line, and an empty text has none. */
    private static void addByReplicas(Report report, GroupStatus group, Function<ReplicaStatus, String> text) {
        Map<String, List<String>> idsByText = new LinkedHashMap<>();
        for (ReplicaStatus replica : group.getReplicasList()) {
            idsByText
                    .computeIfAbsent(text.apply(replica), _ -> new ArrayList<>())
                    .add(Long.toString(replica.getBrokerId()));
        }
        idsByText.remove("");
        idsByText.forEach((same, ids) ->
                report.line(Plural.form(ids.size(), "replica ", "replicas ") + String.join(",", ids) + ": " + same));
    }

    private static String text(DurabilitySettings settings) {
        return "allAckInSyncStateSet=" + settings.getAllAck()
                + (settings.getAllAck() ? "" : ", inSyncReplicas=" + settings.getInSyncReplicas())
                + ", minInSyncReplicas=" + settings.getMinInSyncReplicas() + ", flushDiskType="
                + DurabilityView.flushDiskType(settings);
    }

    private static String text(CompanionState companion) {
        return switch (companion) {
            case COMPANION_UNSPECIFIED, UNRECOGNIZED -> "";
            case COMPANION_OFF -> "the companion is turned off";
            case COMPANION_STARTING -> "the companion is starting";
            case COMPANION_READY -> "the companion is ready";
            case COMPANION_SILENT -> "the companion hangs, or does not reach the leader";
            case COMPANION_DOWN -> "the companion is down";
        };
    }

    private static Cell headline(GroupStatus group) {
        if (group.hasProblem()) {
            return Cell.of(
                    "Since " + Problems.since(group.getProblem().getSinceWallMs()) + ": "
                            + group.getProblem().getText(),
                    Problems.toneOf(group.getProblem().getSeverity()));
        }
        Cell state = GroupReports.stateCell(group);
        return Cell.of(
                Groups.name(group.getGroup()) + (group.getState().equals("no_master") ? ": " : " is ") + state.shown(),
                state.tone());
    }

    private static Table replicas(GroupStatus group) {
        Table table = new Table(
                        "ID",
                        "ADDRESS",
                        "ZONE",
                        "PRIORITY",
                        "ROLE",
                        "IN SYNC",
                        "ALIVE",
                        "HEARTBEAT",
                        "THROUGH",
                        "EPOCH",
                        "BEGINS",
                        "OFFSET",
                        "LAG",
                        "ELECTABLE")
                .label("EPOCH", "LOG EPOCH")
                .showIfUsed("ZONE")
                .showIfUsed("PRIORITY")
                .showToPeopleIfUsed("BEGINS");
        boolean partial = group.getReplicasList().stream().anyMatch(replica -> replica.getMinOffset() > 0);
        boolean preferring = priorities(group) > 1;
        for (ReplicaStatus replica : group.getReplicasList()) {
            table.row(
                    replica.getBrokerId(),
                    replica.getAddress(),
                    replica.getZone().isEmpty() ? Table.NOTHING : replica.getZone(),
                    priority(replica, preferring),
                    roleCell(group, replica),
                    yesOrNo(group.getSyncStateSetList().contains(replica.getBrokerId())),
                    replica.getAlive() ? Cell.of("yes", Tone.GOOD) : Cell.of("no", Tone.BAD),
                    heartbeat(replica),
                    replica.getHeardThroughCount() == 0 ? "-" : String.join(",", replica.getHeardThroughList()),
                    replica.getLastEpoch() < 0 ? "-" : replica.getLastEpoch(),
                    partial && replica.hasMinOffset() ? replica.getMinOffset() : Table.NOTHING,
                    replica.getMaxOffset() < 0 ? "-" : replica.getMaxOffset(),
                    SlaveLagText.cell(group, replica),
                    replica.getNotElectable().isEmpty() ? electable(replica) : replica.getNotElectable());
        }
        return table;
    }

    private static Cell electable(ReplicaStatus replica) {
        return new Cell(replica.getUnfit().isEmpty() ? "yes" : "as a last resort", "yes", Tone.NONE);
    }

    /** How many different ones there are. */
    private static long priorities(GroupStatus group) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getSilentMs() >= 0)
                .map(ReplicaStatus::getPriority)
                .distinct()
                .count();
    }

    private static Cell priority(ReplicaStatus replica, boolean preferring) {
        if (replica.getSilentMs() < 0) {
            return Cell.of(Table.NOTHING);
        }
        String plain = Integer.toString(replica.getPriority());
        String shown = replica.getPriority() == Integer.MAX_VALUE ? "none" : plain;
        return new Cell(preferring ? shown : Table.NOTHING, plain, Tone.NONE);
    }

    private static Cell heartbeat(ReplicaStatus replica) {
        return replica.getSilentMs() < 0
                ? Cell.of("none yet")
                : new Cell(
                        Cell.duration(replica.getSilentMs()).shown() + " ago",
                        Long.toString(replica.getSilentMs()),
                        Tone.NONE);
    }

    /** A replica that is down has no role, unless it is still recorded as master. Scripts get one of the usual values. */
    private static Cell roleCell(GroupStatus group, ReplicaStatus replica) {
        String role = GroupJson.roleOf(group, replica);
        String traits = (replica.getAgent() ? ", agent" : "") + (replica.getDrained() ? ", drained" : "");
        boolean down = !replica.getAlive() && replica.getBrokerId() != group.getMaster();
        return new Cell((down ? "down" : role) + traits, role + traits, Tone.NONE);
    }

    private static String yesOrNo(boolean truth) {
        return truth ? "yes" : "no";
    }
}
