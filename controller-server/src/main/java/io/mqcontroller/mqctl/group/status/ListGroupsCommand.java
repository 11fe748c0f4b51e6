package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.Phases;
import io.mqcontroller.mqctl.group.WorkReports;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl group list}: lists the broker groups. */
@Command(name = "list", description = "Lists all groups with their master, SyncStateSet and state.")
public final class ListGroupsCommand extends SessionCommand {

    @Option(names = "--cluster", paramLabel = "NAME", description = "List only the groups of this broker cluster.")
    private String cluster = "";

    @Option(names = "--troubled", description = "List only the groups that are not ok.")
    private boolean troubled;

    @Option(
            names = "--sort",
            paramLabel = "BY",
            description = "The sort order: ${COMPLETION-CANDIDATES}. Default: severity with -o table, otherwise name.")
    private GroupOrder order;

    @Override
    public Integer call() throws CallException {
        GroupsReply listing = Groups.listing(session().controllers(), cluster);
        List<GroupStatus> all = listing.getGroupsList();
        List<GroupStatus> shown = all.stream()
                .filter(group -> !troubled || GroupReports.isTroubled(group))
                .sorted(order().comparator())
                .toList();
        Report report = shown.isEmpty() ? none(all.size()) : GroupReports.list(shown);
        if (session().isForPeople() || session().isForScripts()) {
            report.table(GroupReports.table(shown));
        }
        if (!troubled && session().isForPeople()) {
            listing.getUnregisteredList().forEach(lifecycle -> report.line(Phases.line(lifecycle)));
        }
        if (session().isForPeople()) {
            listing.getStartingList().forEach(broker -> report.line(WorkReports.line(broker)));
        }
        session()
                .print(report.field(
                        "unregistered",
                        listing.getUnregisteredList().stream()
                                .map(Phases::fields)
                                .toList()));
        return ExitCode.OK.number();
    }

    private GroupOrder order() {
        if (order != null) {
            return order;
        }
        return session().isForPeople() ? GroupOrder.severity : GroupOrder.name;
    }

    private static Report none(int all) {
        Report report = GroupReports.list(List.of());
        return all == 0
                ? report.line("No group has registered yet.", Tone.WARNING)
                : report.line(GroupReports.allOk(all), Tone.GOOD);
    }
}
