package io.mqcontroller.mqctl.group.truncated;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.TruncationSummary;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group truncated list}. */
@Command(name = "list", description = "Lists the open losses of messages that may have been acknowledged.")
final class ListLossesCommand extends SessionCommand {
    @Parameters(paramLabel = "GROUP", arity = "0..1", description = Groups.PARAMETER + " Default: all groups.")
    private String name = "";

    @Option(names = "--all", description = "Also list harmless, recovered and dismissed truncations.")
    private boolean all;

    @Override
    public Integer call() throws CallException {
        Controllers controllers = session().controllers();
        TruncationClient client = new TruncationClient(session());
        List<GroupStatus> groups = name.isEmpty()
                ? Groups.all(controllers, "").stream()
                        .filter(group -> group.getLossesCount() > 0)
                        .toList()
                : List.of(Groups.named(controllers, name));
        List<Loss> losses = groups.stream()
                .flatMap(group -> client.lossesOf(group).stream())
                .filter(loss -> all || loss.isOpen())
                .toList();
        Report report = new Report("Losses")
                .field("losses", losses.stream().map(Loss::fields).toList())
                .table(Loss.table(losses));
        List<Loss> open = losses.stream().filter(Loss::isOpen).toList();
        report.line(
                open.isEmpty()
                        ? "No loss is open."
                        : "Messages of open losses may have been acknowledged. Resend or dismiss them.");
        for (Loss loss : open) {
            loss.whyUnreadable().ifPresent(report::line);
            TruncationSummary tail = loss.details().getTruncation();
            if (tail.getUnreadableBytes() > 0) {
                report.line(
                        loss.name() + ": " + Units.bytes(tail.getUnreadableBytes()) + " hold no intact message",
                        Tone.WARNING);
            }
            if (!tail.getResendError().isEmpty()) {
                report.line(loss.name() + ": the last resend failed: " + tail.getResendError(), Tone.WARNING);
            }
        }
        session().print(report);
        return ExitCode.OK.number();
    }
}
