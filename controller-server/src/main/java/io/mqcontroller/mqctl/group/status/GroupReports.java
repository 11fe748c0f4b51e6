package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.controller.decide.RiskKind;
import io.mqcontroller.controller.decide.Survivors;
import io.mqcontroller.controller.state.GroupCondition;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.OlderLeader;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LostMessages;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.json.Fields;
import io.mqcontroller.wire.json.GroupJson;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Renders lists of groups, and selects the parts of a status that several commands need. */
public final class GroupReports {
    private GroupReports() {}

    /** Adds the keys that differ between the replicas to the JSON of a group. */
    static Map<String, Object> withDifferingSettings(Map<String, Object> fields, GroupStatus group) {
        List<String> keys = Groups.risks(group, RiskKind.SETTINGS_DIFFER.name()).stream()
                .map(risk -> risk.getValuesOrDefault("key", ""))
                .sorted()
                .toList();
        fields.put(
                "differingSettings",
                Groups.risks(group, OlderLeader.RISKS_UNKNOWN).isEmpty() ? keys : null);
        return fields;
    }

    /** Whether the leader has found this problem, even if it is not the worst. */
    public static boolean has(GroupStatus group, Reason reason) {
        return group.getAssessment().getProblemsList().contains(reason.name());
    }

    /** The group with only these replicas, any of which may be its master by then. */
    public static Survivors withOnly(GroupStatus group, Predicate<ReplicaStatus> remaining) {
        return new Survivors(group.getReplicasList().stream()
                .filter(remaining)
                .map(replica -> new Survivors.Member(
                        false, true, replica.getDurability().getMinInSyncReplicas()))
                .toList());
    }

    /** Said instead of a list of none. */
    public static String allOk(int groups) {
        return groups == 1 ? "The only group is ok." : "All " + groups + " groups are ok.";
    }

    /** The host of its address. */
    public static String machineOf(ReplicaStatus replica) {
        return Addresses.machine(replica.getAddress());
    }

    public static String missingBeginning(ReplicaStatus replica) {
        return "the commit log of replica " + replica.getBrokerId() + " begins at " + replica.getMinOffset()
                + ", after unconsumed messages that consumers would skip";
    }

    /** Has only the fields, because JSON and YAML need no table. */
    public static Report list(List<GroupStatus> groups) {
        return new Report("Groups")
                .field("groups", Fields.lazily(groups, group -> withDifferingSettings(GroupJson.listed(group), group)));
    }

    public static Table table(List<GroupStatus> groups) {
        Table table = new Table(
                        "CLUSTER",
                        "GROUP",
                        "MASTER",
                        "MASTER ADDRESS",
                        "EPOCH",
                        "SYNC STATE SET",
                        "SET EPOCH",
                        "ALIVE",
                        "STATE",
                        "PHASE",
                        "DRAINED",
                        "SINCE",
                        "PROBLEM")
                .showToPeopleIfUsed("MASTER ADDRESS")
                .showToPeopleIfUsed("PHASE")
                .showIfUsed("DRAINED")
                .showToPeopleIfUsed("SINCE")
                .showToPeopleIfUsed("PROBLEM");
        for (GroupStatus group : groups) {
            table.row(
                    group.getGroup().getCluster(),
                    group.getGroup().getBrokerName(),
                    group.getMaster() == 0 ? "-" : group.getMaster(),
                    Cell.text(GroupStates.masterOf(group)
                            .map(ReplicaStatus::getAddress)
                            .orElse("")),
                    group.getMasterEpoch(),
                    setOf(group),
                    group.getSyncStateSetEpoch(),
                    alive(group) + "/" + group.getReplicasCount(),
                    stateCell(group),
                    group.hasLifecycle()
                            ? Cell.of(GroupJson.phaseOf(group.getLifecycle()), Tone.WARNING)
                            : Table.NOTHING,
                    drained(group),
                    group.hasProblem() ? Problems.since(group.getProblem().getSinceWallMs()) : Table.NOTHING,
                    problem(group));
        }
        return table;
    }

    /** People read the console's word, which also covers losses and pauses. Scripts get the state of the replicas. */
    static Cell stateCell(GroupStatus group) {
        GroupCondition condition = GroupCondition.of(group.getCondition());
        Tone tone = group.getProblem().getSeverity().equals("critical") ? Tone.BAD : Tone.WARNING;
        return new Cell(
                condition.word(),
                group.getState().replace('_', ' '),
                condition == GroupCondition.OK ? Tone.GOOD : tone);
    }

    /** For example "lost 25 messages (2.4 KiB) in total, since 14:02". */
    static String total(LostMessages lost) {
        String amount = lost.hasMessages()
                ? Plural.count(lost.getMessages(), "message") + " (" + Units.bytes(lost.getBytes()) + ")"
                : "an unknown number of messages"
                        + (lost.getBytes() == 0 ? "" : " (at least " + Units.bytes(lost.getBytes()) + ")");
        return "lost " + amount + " in total, since " + Problems.since(lost.getSinceWallMs());
    }

    /** Without its name, which stands in the same row. */
    private static Cell problem(GroupStatus group) {
        if (!group.hasProblem()) {
            return Cell.of(Table.NOTHING);
        }
        return Cell.of(
                withoutName(group, group.getProblem()),
                Problems.toneOf(group.getProblem().getSeverity()));
    }

    static String withoutName(GroupStatus group, GroupProblem problem) {
        String text = problem.getText();
        String name = Groups.name(group.getGroup()) + " ";
        return text.startsWith(name) ? text.substring(name.length()) : text;
    }

    /** Whether an operator should look at it. */
    public static boolean isTroubled(GroupStatus group) {
        return group.hasProblem() || !group.getState().equals("ok");
    }

    private static String drained(GroupStatus group) {
        String ids = group.getReplicasList().stream()
                .filter(ReplicaStatus::getDrained)
                .map(replica -> Long.toString(replica.getBrokerId()))
                .collect(Collectors.joining(","));
        return ids.isEmpty() ? Table.NOTHING : ids;
    }

    private static long alive(GroupStatus group) {
        return group.getReplicasList().stream().filter(ReplicaStatus::getAlive).count();
    }

    static String setOf(GroupStatus group) {
        return group.getSyncStateSetList().stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]"));
    }
}
