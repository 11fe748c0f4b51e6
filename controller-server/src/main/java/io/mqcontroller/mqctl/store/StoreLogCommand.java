package io.mqcontroller.mqctl.store;

import io.mqcontroller.controller.replication.DecidedBatch;
import io.mqcontroller.controller.replication.RecordCodec;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl store log}: the entries of the log of a stopped controller, in words. */
@Command(
        name = "log",
        description = {
            "Decodes the Raft log: what each entry changed, and whether it is known to be committed.",
            "Entries that the snapshot covers are no longer in the Raft log. Entries that change nothing are omitted."
        })
final class StoreLogCommand extends StoreCommand.OfConfiguration {
    @Option(names = "--from", paramLabel = "INDEX", description = "The first entry to show.")
    private long from;

    @Option(names = "--to", paramLabel = "INDEX", description = "The last entry to show.")
    private long to = Long.MAX_VALUE;

    @Option(names = "--group", paramLabel = "GROUP", description = "Show only the changes to this group.")
    private String group = "";

    @Option(names = "--limit", paramLabel = "N", description = "Show the newest N lines. Default: 100.")
    private int limit = 100;

    /** @param group empty: it concerns all */
    private record Line(Entry entry, Optional<GroupKey> group, String what) {}

    @Override
    public Integer call() throws CallException {
        if (from > to || limit < 1) {
            throw new CallException(ExitCode.USAGE, "--from must not exceed --to, and --limit must be at least 1");
        }
        StoreImage image = StoreImage.read(config());
        List<Line> all = lines(image);
        List<Line> shown = all.subList(Math.max(0, all.size() - limit), all.size());
        session().print(report(shown, image.recovered().hardState().commitIndex(), all.size() - shown.size()));
        return ExitCode.OK.number();
    }

    private List<Line> lines(StoreImage image) {
        List<Line> lines = new ArrayList<>();
        ReplicatedState state = image.base();
        for (Entry entry : image.recovered().entries()) {
            List<Line> its = new ArrayList<>();
            if (entry.kind() == EntryKind.COMMAND) {
                DecidedBatch batch = RecordCodec.decode(entry.command());
                boolean counts = state.accepts(entry.term(), batch);
                batch.records().forEach(record -> its.add(lineOf(entry, record, counts)));
                state = counts ? state.replay(batch) : state;
            } else {
                its.add(new Line(entry, Optional.empty(), textOf(entry)));
            }
            if (entry.index() >= from && entry.index() <= to) {
                its.stream().filter(this::isWanted).forEach(lines::add);
            }
        }
        return lines;
    }

    private static String textOf(Entry entry) {
        return entry.kind() == EntryKind.CONFIGURATION
                ? "controllers: " + Configuration.parse(entry.command())
                : "a leader begins its term";
    }

    private static Line lineOf(Entry entry, MetadataRecord record, boolean counts) {
        Optional<GroupKey> group = switch (record) {
            case MetadataRecord.OfGroup ofGroup -> Optional.of(ofGroup.group());
            case MetadataRecord.SettingsChanged changed -> changed.scope().group();
            default -> Optional.empty();
        };
        return new Line(
                entry,
                group,
                RecordText.of(record) + (counts ? "" : "; not applied, because its leader had lost leadership"));
    }

    private boolean isWanted(Line line) {
        return group.isEmpty()
                || line.group()
                        .filter(key -> group.equals(key.brokerName()) || group.equals(key.toString()))
                        .isPresent();
    }

    private static Report report(List<Line> lines, long commitIndex, int more) {
        Table table = new Table("INDEX", "TERM", "COMMITTED", "GROUP", "WHAT");
        List<Object> fields = new ArrayList<>();
        for (Line line : lines) {
            boolean committed = line.entry().index() <= commitIndex;
            table.row(
                    line.entry().index(),
                    line.entry().term(),
                    committed ? "yes" : "not known",
                    line.group().map(GroupKey::toString).orElse(Table.NOTHING),
                    line.what());
            fields.add(Report.object(
                    "index",
                    line.entry().index(),
                    "term",
                    line.entry().term(),
                    "committed",
                    committed,
                    "cluster",
                    line.group().map(GroupKey::cluster).orElse(null),
                    "group",
                    line.group().map(GroupKey::brokerName).orElse(null),
                    "what",
                    line.what()));
        }
        Report report = new Report("StoreLog")
                .field("entries", fields)
                .field("more", more)
                .table(table);
        if (lines.isEmpty()) {
            report.line("No Raft log entry matches; \"mqctl store inspect\" shows the range of the Raft log.");
        } else if (more > 0) {
            report.line(
                    Plural.count(more, "older line is", "older lines are") + " omitted; raise --limit to see more.");
        }
        return report;
    }
}
