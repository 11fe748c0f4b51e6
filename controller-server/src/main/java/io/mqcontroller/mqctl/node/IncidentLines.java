package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Pauses;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the open losses and pauses of a few groups below the headline of {@code status}, which names only the worst problem. */
final class IncidentLines {
    private static final int MAX_GROUPS = 5;
    private static final Set<String> INCIDENTS = Set.of("MESSAGES_LOST", "ELECTIONS_PAUSED", "FAILOVER_PAUSED");

    private IncidentLines() {}

    static List<Cell> of(Controllers controllers, GroupProblems problems) {
        List<String> names = problems.getWorstList().stream()
                .sorted(Comparator.comparing(problem -> !INCIDENTS.contains(problem.getCode())))
                .limit(MAX_GROUPS)
                .map(problem -> Groups.name(problem.getGroup()))
                .toList();
        List<Cell> losses = new ArrayList<>();
        List<Cell> others = new ArrayList<>();
        try {
            for (String name : names) {
                GroupStatus group = Groups.named(controllers, name);
                Loss.recordedIn(group).stream()
                        .filter(Loss::isOpen)
                        .findFirst()
                        .ifPresent(loss ->
                                losses.add(Cell.of(name + ": " + loss.details().getText(), Tone.BAD)));
                if (group.hasPause() && !group.getPause().getAllGroups()) {
                    others.add(
                            Cell.of(name + ": " + Pauses.line(group.getPause()).shown(), Tone.WARNING));
                }
            }
        } catch (CallException e) {
            // A group may have been removed since the headline was made.
            if (e.exitCode() != ExitCode.PRECONDITION) {
                others.add(Cell.of("Losses and pauses are unknown: " + e.getMessage(), Tone.WARNING));
            }
        }
        if (!losses.isEmpty()) {
            losses.add(Cell.of("All losses: mqctl group truncated list"));
        }
        return Stream.concat(losses.stream(), others.stream()).toList();
    }
}
