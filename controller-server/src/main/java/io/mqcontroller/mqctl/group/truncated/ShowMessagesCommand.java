package io.mqcontroller.mqctl.group.truncated;

import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.TruncatedMessage;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl group truncated show}. */
@Command(name = "show", description = "Shows the topic, queue, keys, id and time of truncated messages.")
final class ShowMessagesCommand extends SavedMessagesCommand {
    /** The table is built in memory. */
    private static final long MAX_BYTES = 4 << 20;

    @Option(names = "--limit", paramLabel = "N", description = "Show the first N messages. Default: 100.")
    private int limit = 100;

    private final Table table = new Table("STORED", "TOPIC", "QUEUE", "KEYS", "MESSAGE ID", "KIND", "SIZE", "RESENT")
            .dropIfNarrow("SIZE", "RESENT", "KIND");
    private final List<Object> messages = new ArrayList<>();
    private long bytes;
    private boolean more;

    @Override
    ExitCode read(TruncationClient client, List<Loss> losses) throws CallException {
        if (limit < 1) {
            throw new CallException(ExitCode.USAGE, "--limit must be at least 1");
        }
        for (int i = 0; i < losses.size() && !more; i++) {
            Loss loss = losses.get(i);
            client.ask(loss, request(TruncationAction.TRUNCATION_ACTION_SHOW).setLimit(limit), page -> {
                page.getMessagesList().forEach(message -> add(loss, message));
                return !more;
            });
        }
        session()
                .print(new Report("TruncatedMessages")
                        .field("messages", messages)
                        .field("more", more)
                        .table(table)
                        .line(Plural.count(messages.size(), "message")
                                + (more ? " shown; \"mqctl group truncated export\" writes all" : "")));
        return ExitCode.OK;
    }

    private void add(Loss loss, TruncatedMessage message) {
        more = messages.size() >= limit || bytes >= MAX_BYTES;
        if (!more) {
            bytes += message.getSerializedSize();
            messages.add(fields(loss, message));
            table.row(
                    Cell.time(message.getStoredWallMs()),
                    Cell.text(message.getTopic()),
                    message.getQueueId(),
                    Cell.text(message.getKeys()),
                    Cell.text(message.getMessageId()),
                    Cell.text(message.getKind()),
                    Cell.bytes(message.getBodyBytes()),
                    message.getResent() ? "yes" : "no");
        }
    }
}
