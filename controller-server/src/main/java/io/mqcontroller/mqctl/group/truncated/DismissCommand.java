package io.mqcontroller.mqctl.group.truncated;

import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DismissLossRequest;
import io.mqcontroller.proto.controller.MessageLoss;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl group truncated dismiss}: closes losses in the controllers' record, and releases their files where it can. */
@Command(
        name = "dismiss",
        description = "Accepts a loss: it is no longer reported, and the broker may delete the saved messages.")
final class DismissCommand extends LossCommand {
    @Option(names = "--dry-run", description = "Show what would be dismissed, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the dismissal. Required unless --dry-run is given.")
    private boolean yes;

    @Override
    ExitCode run(TruncationClient client, List<Loss> losses) throws CallException {
        if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE,
                    "the broker may delete the last copy of dismissed messages; add --yes to confirm, or --dry-run to preview");
        }
        Report report = new Report(dryRun ? "DismissalForeseen" : "Dismissal");
        List<Object> fields = new ArrayList<>();
        for (Loss loss : losses) {
            MessageLoss details = loss.details();
            Optional<String> kept = dryRun ? Optional.empty() : dismiss(client, loss);
            report.line((dryRun ? "would dismiss: " : "dismissed: ") + loss.name() + ", "
                    + (details.hasTruncation()
                            ? Plural.count(details.getTruncation().getMessages(), "message")
                            : "an estimate"));
            kept.ifPresent(why ->
                    report.line("its files are kept until you dismiss it again by its id: " + why, Tone.WARNING));
            fields.add(Report.object(
                    "replica", details.getBrokerId(), "id", details.getId(), "filesKept", kept.orElse(null)));
        }
        session().print(report.field("losses", fields));
        return ExitCode.OK;
    }

    /** Returns why the files were not released. The request names the loss, so that a newer one is never dismissed unseen. */
    private Optional<String> dismiss(TruncationClient client, Loss loss) throws CallException {
        Optional<String> kept = loss.details().hasTruncation()
                ? loss.whyUnreadable().or(() -> release(client, loss))
                : Optional.empty();
        DismissLossRequest request = DismissLossRequest.newBuilder()
                .setGroup(loss.group().getGroup())
                .setBrokerId(loss.details().getBrokerId())
                .setId(loss.details().getId())
                .build();
        session()
                .controllers()
                .askLeader(
                        false,
                        () -> ClientFrame.newBuilder()
                                .setOperator(OperatorRequest.newBuilder().setDismissLoss(request)));
        return kept;
    }

    private static Optional<String> release(TruncationClient client, Loss loss) {
        try {
            client.ask(
                    loss,
                    TruncationRequest.newBuilder().setAction(TruncationAction.TRUNCATION_ACTION_DISMISS),
                    page -> false);
            return Optional.empty();
        } catch (CallException e) {
            return Optional.of(e.getMessage());
        }
    }
}
