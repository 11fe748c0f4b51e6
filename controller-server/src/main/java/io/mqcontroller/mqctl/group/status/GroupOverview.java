package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.controller.decide.RiskKind;
import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.group.ReplicaNames;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Pauses;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Shows groups with the hosts of their master and slaves, for {@code status}. Its size and cost do not grow with the cluster.
 *
 * @param groups the most severe problem first
 * @param footnote says why other groups are missing
 */
@NullMarked
public record GroupOverview(List<GroupStatus> groups, Optional<Cell> footnote) {
    public static final GroupOverview NONE = new GroupOverview(List.of(), Optional.empty());

    private static final int MAX_GROUPS = 20;
    private static final int MAX_INCIDENTS = 5;
    private static final int MAX_SINGLE_REQUESTS = 10;

    private static final Set<String> INCIDENTS = Set.of("MESSAGES_LOST", "ELECTIONS_PAUSED", "FAILOVER_PAUSED");

    /** @param worst the leader's most severe problems, whose groups are shown even if they are not among the first */
    public static GroupOverview ask(Controllers controllers, List<GroupProblem> worst) {
        try {
            Stream<GroupProblem> incidents = worst.stream().filter(problem -> INCIDENTS.contains(problem.getCode()));
            List<GroupName> wanted = Stream.concat(worst.stream().limit(MAX_GROUPS), incidents.limit(MAX_INCIDENTS))
                    .map(GroupProblem::getGroup)
                    .toList();
            GroupsReply first = Groups.first(controllers, MAX_GROUPS, wanted);
            Map<GroupName, GroupStatus> groups = new LinkedHashMap<>();
            first.getGroupsList().forEach(group -> groups.put(group.getGroup(), group));
            // A leader of 0.7.0 sends only the first page, so the worst groups cost a request each.
            for (GroupName name : wanted.subList(0, Math.min(wanted.size(), MAX_SINGLE_REQUESTS))) {
                if (first.getMore() && !groups.containsKey(name)) {
                    Groups.matching(controllers, Groups.name(name))
                            .getGroupsList()
                            .forEach(group -> groups.put(group.getGroup(), group));
                }
            }
            return new GroupOverview(
                    groups.values().stream()
                            .sorted(GroupOrder.severity.comparator())
                            .toList(),
                    first.getMore()
                            ? Optional.of(
                                    Cell.of("Only " + MAX_GROUPS + " groups are shown. All groups: mqctl group list"))
                            : Optional.empty());
        } catch (CallException e) {
            return new GroupOverview(
                    List.of(), Optional.of(Cell.of("The groups are unknown: " + e.getMessage(), Tone.WARNING)));
        }
    }

    /** Lists the losses and pauses of a few groups, because the headline names only the worst problem. */
    public List<Cell> incidents() {
        List<Cell> lines = new ArrayList<>();
        groups.stream()
                .filter(GroupStatus::hasLost)
                .limit(MAX_INCIDENTS)
                .forEach(group -> lines.add(
                        Cell.of(Groups.name(group.getGroup()) + ": " + GroupReports.total(group.getLost()), Tone.BAD)));
        if (groups.stream().flatMap(group -> Loss.recordedIn(group).stream()).anyMatch(Loss::isOpen)) {
            lines.add(Cell.of("All losses: mqctl group truncated list"));
        }
        groups.stream()
                .filter(group -> group.hasPause() && !group.getPause().getAllGroups())
                .limit(MAX_INCIDENTS)
                .forEach(group -> lines.add(Cell.of(
                        Groups.name(group.getGroup()) + ": "
                                + Pauses.line(group.getPause()).shown(),
                        Tone.WARNING)));
        return lines;
    }

    public void addTableTo(Report report) {
        if (!groups.isEmpty()) {
            report.table(table(groups.subList(0, Math.min(MAX_GROUPS, groups.size()))));
        }
        groups.stream()
                .filter(group -> Stream.of(
                                RiskKind.SETTING_REJECTED,
                                RiskKind.SETTINGS_UNRECORDED,
                                RiskKind.RESTART_PENDING,
                                RiskKind.SETTINGS_NOT_COVERED)
                        .anyMatch(kind -> !Groups.risks(group, kind.name()).isEmpty()))
                .map(group -> group.getGroup().getCluster())
                .distinct()
                .forEach(cluster -> report.line(
                        "Central settings are not effective on every replica: mqctl config show --cluster " + cluster,
                        Tone.WARNING));
        footnote.ifPresent(report::line);
    }

    private static Table table(List<GroupStatus> groups) {
        Table table = new Table("GROUP", "STATE", "MASTER", "SLAVES");
        for (GroupStatus group : groups) {
            String slaves = group.getReplicasList().stream()
                    .filter(replica -> replica.getBrokerId() != group.getMaster())
                    .map(replica -> describe(group, replica))
                    .collect(Collectors.joining(", "));
            table.row(
                    Groups.name(group.getGroup()),
                    GroupReports.stateCell(group),
                    GroupStates.masterOf(group)
                            .map(master -> describe(group, master))
                            .orElse(Table.NOTHING),
                    Cell.text(slaves));
        }
        return table;
    }

    private static String describe(GroupStatus group, ReplicaStatus replica) {
        String name = ReplicaNames.in(group).of(replica.getBrokerId());
        if (!replica.getAlive()) {
            return name + " (down)";
        } else if (replica.getLearner()) {
            return name + " (learner)";
        } else if (!group.getSyncStateSetList().contains(replica.getBrokerId())) {
            return name + " (not in sync)";
        }
        List<String> notes = new ArrayList<>();
        if (replica.getDrained()) {
            notes.add("drained");
        }
        if (replica.getSettings().getRejectedCount() > 0) {
            notes.add("setting rejected");
        }
        if (replica.getSettings().getPendingRestartCount() > 0) {
            notes.add("restart pending");
        }
        return notes.isEmpty() ? name : name + " (" + String.join(", ", notes) + ")";
    }
}
