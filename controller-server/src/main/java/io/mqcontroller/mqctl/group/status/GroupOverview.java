package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.ReplicaNames;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Shows groups with the hosts of their master and slaves, for {@code status}. Its size and cost do not grow with the cluster. */
@NullMarked
public final class GroupOverview {
    private static final int MAX_GROUPS = 20;

    /** Each costs a request. */
    private static final int MAX_WORST = 5;

    private GroupOverview() {}

    /** @param worst the leader's most severe problems, whose groups are shown even if they are not among the first */
    public static void addTo(Report report, Controllers controllers, List<GroupProblem> worst) {
        try {
            GroupsReply first = Groups.first(controllers, MAX_GROUPS);
            Map<GroupName, GroupStatus> groups = new LinkedHashMap<>();
            first.getGroupsList().forEach(group -> groups.put(group.getGroup(), group));
            for (GroupProblem problem : worst.subList(0, Math.min(MAX_WORST, worst.size()))) {
                if (first.getMore() && !groups.containsKey(problem.getGroup())) {
                    Groups.matching(controllers, Groups.name(problem.getGroup()))
                            .getGroupsList()
                            .forEach(group -> groups.put(group.getGroup(), group));
                }
            }
            if (!groups.isEmpty()) {
                report.table(table(groups.values().stream()
                        .sorted(GroupOrder.severity.comparator())
                        .limit(MAX_GROUPS)
                        .toList()));
            }
            if (first.getMore()) {
                report.line("Only " + MAX_GROUPS + " groups are shown. All groups: mqctl group list");
            }
        } catch (CallException e) {
            report.line("The groups are unknown: " + e.getMessage(), Tone.WARNING);
        }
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
                    GroupReports.masterOf(group)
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
        return replica.getDrained() ? name + " (drained)" : name;
    }
}
