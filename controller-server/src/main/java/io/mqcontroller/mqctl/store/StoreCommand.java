package io.mqcontroller.mqctl.store;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.HardState;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.SnapshotMetadata;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl store}: inspects and compares stores of stopped controllers. */
@Command(
        name = "store",
        subcommands = {
            StoreCommand.Inspect.class,
            StoreLogCommand.class,
            StoreCommand.Verify.class,
            StorePeersCommand.class
        },
        description = "Inspects the store of a stopped controller. Only \"peers --set\" changes the store.")
public final class StoreCommand extends CommandGroup {
    /** Base class of commands that read the store named in a configuration file. */
    public abstract static class OfConfiguration extends SessionCommand {

        @Option(
                names = {"-c", "--config"},
                required = true,
                paramLabel = "FILE",
                description = "The configuration file of the controller that owns the store.")
        private Path file;

        public ControllerConfig config() throws CallException {
            return load(file, session());
        }

        public static ControllerConfig load(Path file, Session session) throws CallException {
            try {
                return ConfigLoader.load(Optional.of(file), session.environment(), session.userHome())
                        .config();
            } catch (InvalidConfigException e) {
                throw new CallException(ExitCode.USAGE, e.getMessage());
            }
        }
    }

    @Command(
            name = "inspect",
            description =
                    "Summarizes the store: term, vote, Raft log, snapshot, and the number of groups at the commit index.")
    public static final class Inspect extends OfConfiguration {

        @Override
        public Integer call() throws CallException {
            ControllerConfig config = config();
            session().print(report(config, StoreImage.read(config)));
            return ExitCode.OK.number();
        }

        public static Report report(ControllerConfig config, StoreImage image) {
            HardState hard = image.recovered().hardState();
            List<Entry> entries = image.recovered().entries();
            Optional<SnapshotMetadata> snapshot = image.recovered().snapshot();
            Long first = entries.isEmpty() ? null : entries.get(0).index();
            Long last =
                    entries.isEmpty() ? null : entries.get(entries.size() - 1).index();
            String after = image.state().decidedTerm() + "/" + image.state().sequence();
            Table table = new Table("WHAT", "VALUE")
                    .row("controller", config.self() + " of " + config.raftCluster())
                    .row("term", hard.term())
                    .row("voted for", hard.votedFor().map(NodeId::value).orElse("-"))
                    .row("commit index", hard.commitIndex())
                    .row("log", entries.isEmpty() ? "empty" : first + " to " + last)
                    .row(
                            "snapshot",
                            snapshot.map(s -> "up to " + s.last().index() + ", " + s.sizeBytes() + " bytes")
                                    .orElse("-"))
                    .row(
                            new Cell("recovering", "lost what it held", Tone.NONE),
                            hard.isRecovering() ? "yes, it lost its data and has not caught up yet" : "no")
                    .row("state after", after)
                    .row("groups", image.state().metadata().groups().size());
            return new Report("Store")
                    .field("controller", config.self().value())
                    .field("cluster", config.raftCluster())
                    .field("term", hard.term())
                    .field("votedFor", hard.votedFor().map(NodeId::value).orElse(null))
                    .field("commitIndex", hard.commitIndex())
                    .field("firstIndex", first)
                    .field("lastIndex", last)
                    .field("snapshotIndex", snapshot.map(s -> s.last().index()).orElse(null))
                    .field("recovering", hard.isRecovering())
                    .field("after", after)
                    .field("groups", image.state().metadata().groups().size())
                    .table(table);
        }
    }

    @Command(
            name = "verify",
            description = {
                "Verifies the entire store, as the controller does at startup. With --against, also compares it"
                        + " with another controller's store.",
                "Exit codes: 0 the store is intact and matches, 1 it is corrupt or differs; the output says where."
            })
    static final class Verify extends OfConfiguration {
        @Option(
                names = "--against",
                paramLabel = "FILE",
                description =
                        "The configuration file of another stopped controller. Compares the entries that both have committed.")
        private Path other;

        @Override
        public Integer call() throws CallException {
            ControllerConfig config = config();
            StoreImage image = StoreImage.read(config);
            Report report = new Report("StoreVerification").field("whole", true);
            describe(report, "entries", config, image);
            boolean same = other == null || compare(report, config, image);
            session().print(report);
            return (same ? ExitCode.OK : ExitCode.FAILED).number();
        }

        private static void describe(Report report, String field, ControllerConfig config, StoreImage image) {
            int entries = image.recovered().entries().size();
            report.field(field, entries)
                    .line(
                            config.self() + " is intact: " + Plural.count(entries, "Raft log entry", "Raft log entries")
                                    + " verified",
                            Tone.GOOD);
        }

        private boolean compare(Report report, ControllerConfig config, StoreImage image) throws CallException {
            ControllerConfig others = load(other, session());
            if (!others.raftCluster().equals(config.raftCluster())) {
                throw new CallException(
                        ExitCode.USAGE,
                        other + " belongs to the cluster " + others.raftCluster() + ", not to " + config.raftCluster());
            }
            StoreImage othersImage = StoreImage.read(others);
            describe(report, "entriesOfOther", others, othersImage);
            StoreComparison comparison = StoreComparison.of(image, othersImage)
                    .orElseThrow(
                            () -> new CallException(
                                    ExitCode.PRECONDITION,
                                    "cannot compare the stores: the snapshot of one store is newer than the commit index of the other"));
            report.field("other", others.self().value())
                    .field("comparedUpTo", comparison.upTo())
                    .field("same", comparison.same())
                    .field(
                            "partAt",
                            comparison.partAt().isPresent()
                                    ? comparison.partAt().getAsLong()
                                    : null);
            if (comparison.same()) {
                report.line(
                        "The stores have the same Raft log and the same state up to entry " + comparison.upTo() + ".",
                        Tone.GOOD);
            } else if (comparison.partAt().isPresent()) {
                report.line(
                        "The Raft logs diverge at entry " + comparison.partAt().getAsLong()
                                + ". Keep both stores and report this as a bug.",
                        Tone.BAD);
            } else {
                report.line(
                        "The Raft logs match, but the states differ. Keep both stores and report this as a bug.",
                        Tone.BAD);
            }
            return comparison.same();
        }
    }
}
