package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.Routes;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.json.JsonView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Renders what a group that is being retired has yet to deliver. */
@NullMarked
record RetirementReport(
        Routes.Group group, List<Remainder> remainders, Set<String> abandoned, List<ReplicaStatus> down) {

    RetirementForecast forecast() {
        return new RetirementForecast(remainders.stream()
                .filter(remainder -> !remainder.isAmong(abandoned))
                .toList());
    }

    Report of(String state, long deadlineWallMs) {
        Table table = new Table("REMAINS", "TOPIC", "CONSUMER GROUP", "MESSAGES", "ABANDONED", "UNTIL")
                .showIfUsed("ABANDONED")
                .showToPeopleIfUsed("UNTIL");
        List<Map<String, Object>> fields = new ArrayList<>();
        for (Remainder remainder : remainders) {
            boolean givenUp = remainder.isAmong(abandoned);
            long untilWallMs = remainder.untilWallMs().orElse(0);
            table.row(
                    remainder.kind().code(),
                    Cell.text(remainder.topic()),
                    Cell.text(remainder.consumerGroup()),
                    remainder.messages(),
                    givenUp ? "yes" : Table.NOTHING,
                    untilWallMs == 0 ? Table.NOTHING : Cell.time(untilWallMs));
            fields.add(Report.object(
                    "kind", remainder.kind().code(),
                    "topic", remainder.topic(),
                    "consumerGroup", remainder.consumerGroup(),
                    "messages", remainder.messages(),
                    "abandoned", givenUp,
                    "until", JsonView.time(untilWallMs)));
        }
        Report report = new Report("Retirement")
                .field("group", group.toString())
                .field("state", state)
                .field("remaining", fields)
                .field("earliestEnd", JsonView.time(forecast().earliestWallMs().orElse(0)))
                .field(
                        "downReplicas",
                        down.stream().map(ReplicaStatus::getAddress).toList())
                .table(table)
                .line(group + " is " + state
                        + (state.equals("closed")
                                ? " for writes; keep it running until --wait reports it as drained"
                                : ""));
        forecast().lines(deadlineWallMs).forEach(report::line);
        down.forEach(replica -> report.line(
                "replica " + replica.getBrokerId() + " at " + replica.getAddress()
                        + " is down; disable its service when its machine returns",
                Cell.Tone.WARNING));
        return report;
    }
}
