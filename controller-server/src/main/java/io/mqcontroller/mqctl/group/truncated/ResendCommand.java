package io.mqcontroller.mqctl.group.truncated;

import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl group truncated resend}: has the agent that saved the messages send them to the current master. */
@Command(
        name = "resend",
        description = {
            "Sends truncated messages to the current master. Consumers get them late and out of order.",
            "The broker records its progress, so the command is safe to interrupt and to repeat."
        })
final class ResendCommand extends SavedMessagesCommand {
    private static final String REPEAT = "repeat the command to continue";

    @Option(names = "--dry-run", description = "Count the messages that would be sent, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the resend. Required unless --dry-run is given.")
    private boolean yes;

    private final SortedMap<String, String> failures = new TreeMap<>();
    private long sent;
    private long alreadySent;
    private long skipped;
    private long rejected;

    @Override
    ExitCode read(TruncationClient client, List<Loss> losses) throws CallException {
        if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE,
                    "consumers get resent messages late and out of order; add --yes to confirm, or --dry-run to preview");
        }
        try {
            session().onInterrupt().during(() -> REPEAT, () -> {
                resend(client, losses);
                return true;
            });
        } catch (CallException e) {
            throw sent == 0 ? e : new CallException(ExitCode.FAILED, e.getMessage() + "; " + counts() + "; " + REPEAT);
        }
        Report report = new Report(dryRun ? "ResendForeseen" : "Resend")
                .field("sent", sent)
                .field("alreadySent", alreadySent)
                .field("skipped", skipped)
                .field("rejected", rejected)
                .field("failures", failures)
                .line(counts());
        failures.forEach((loss, why) -> report.line(loss + ": " + why, Tone.BAD));
        session().print(report);
        return rejected == 0 && failures.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void resend(TruncationClient client, List<Loss> losses) throws CallException {
        Waiting progress = session().waiting();
        long total = losses.stream()
                .mapToLong(loss -> loss.details().getTruncation().getMessages())
                .sum();
        for (Loss loss : losses) {
            long unreadable = loss.details().getTruncation().getUnreadableBytes();
            if (unreadable > 0) {
                failures.put(loss.name(), Units.bytes(unreadable) + " hold no intact message, and cannot be resent");
            }
            client.ask(loss, request(TruncationAction.TRUNCATION_ACTION_RESEND).setDryRun(dryRun), page -> {
                sent += page.getSent();
                alreadySent += page.getAlreadySent();
                skipped += page.getSkipped();
                rejected += page.getRejected();
                if (page.getRejected() > 0) {
                    page.getTruncationsList().forEach(tail -> failures.put(loss.name(), tail.getResendError()));
                }
                progress.say((sent + alreadySent + skipped + rejected) + " of " + Plural.count(total, "saved message"));
                return true;
            });
        }
    }

    private String counts() {
        return (dryRun ? "would resend " : "resent ") + Plural.count(sent, "message") + "; " + alreadySent
                + " already sent, " + skipped + " skipped, " + rejected + " rejected";
    }
}
