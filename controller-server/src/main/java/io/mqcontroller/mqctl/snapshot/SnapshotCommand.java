package io.mqcontroller.mqctl.snapshot;

import com.google.protobuf.ByteString;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.mqctl.store.StoreCommand;
import io.mqcontroller.mqctl.store.StoreImage;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.SnapshotReply;
import io.mqcontroller.proto.controller.SnapshotRequest;
import io.mqcontroller.proto.snapshot.ClusterSnapshotHeader;
import io.mqcontroller.raft.core.HardState;
import io.mqcontroller.wire.Version;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl snapshot}: saves the state of a cluster to a file, and makes new stores from it. */
@Command(
        name = "snapshot",
        subcommands = {SnapshotCommand.Save.class, SnapshotCommand.Status.class, SnapshotCommand.Restore.class},
        description = "Backs up the controllers' state to a file, and restores a new cluster from it.")
public final class SnapshotCommand extends CommandGroup {
    @Command(
            name = "save",
            description = {
                "Writes a consistent snapshot of the leader's state to a file.",
                "The snapshot contains every change that was committed before. The file appears only when it is complete."
            })
    static final class Save extends SessionCommand {
        /** Each change of the leader meanwhile makes it begin anew. */
        private static final int ATTEMPTS = 3;

        @Parameters(paramLabel = "FILE", description = "The file to create; it must not exist.")
        private Path file;

        @Option(
                names = "--from-store",
                paramLabel = "CONFIG",
                description =
                        "Read the store of the stopped controller with this configuration file instead. It may lack the newest changes.")
        private Optional<Path> survivor = Optional.empty();

        @Override
        public Integer call() throws CallException {
            if (survivor.isPresent()) {
                saveStore(StoreCommand.OfConfiguration.load(survivor.get(), session()));
            } else {
                saveLeader();
            }
            session().print(report("Snapshot", file, read(file)));
            return ExitCode.OK.number();
        }

        private void saveStore(ControllerConfig config) throws CallException {
            StoreImage image = StoreImage.read(config);
            HardState hardState = image.recovered().hardState();
            long index = Math.max(
                    hardState.commitIndex(),
                    image.recovered()
                            .snapshot()
                            .map(base -> base.last().index())
                            .orElse(0L));
            if (index == 0 || hardState.isRecovering()) {
                throw new CallException(
                        ExitCode.PRECONDITION,
                        RestoredStore.storeOf(config)
                                + " has no complete state; use another controller's store, or a backup");
            }
            try (ByteString.Output content = ByteString.newOutput()) {
                SnapshotCodec.write(image.state(), content);
                try (SnapshotWriter writer = new SnapshotWriter(
                        file, header(config.raftCluster(), index, hardState.term(), content.size()))) {
                    writer.append(content.toByteString());
                    writer.finish();
                }
            } catch (IOException e) {
                throw cantWrite(e);
            }
        }

        private void saveLeader() throws CallException {
            Controllers controllers = session().controllers();
            boolean saved = false;
            for (int attempt = 1; attempt <= ATTEMPTS && !saved; attempt++) {
                saved = save(controllers);
            }
            if (!saved) {
                throw new CallException(
                        ExitCode.UNAVAILABLE,
                        "cannot take a snapshot: the leader changed repeatedly or is too busy; nothing was written."
                                + " Check \"mqctl status\" and retry");
            }
        }

        /** @return false if the controllers forgot what was captured before all of it was here */
        private boolean save(Controllers controllers) throws CallException {
            SnapshotReply part = ask(controllers, 0, 0);
            if (part.getCapture() == 0) {
                return false;
            }
            try (SnapshotWriter writer = new SnapshotWriter(
                    file, header(part.getControllerCluster(), part.getIndex(), part.getTerm(), part.getTotalBytes()))) {
                return session().onInterrupt().during(() -> abandon(writer), () -> write(controllers, part, writer));
            } catch (IOException e) {
                throw cantWrite(e);
            }
        }

        private boolean write(Controllers controllers, SnapshotReply first, SnapshotWriter writer)
                throws CallException {
            try {
                SnapshotReply part = first;
                long written = 0;
                while (true) {
                    writer.append(part.getPart());
                    written += part.getPart().size();
                    if (written >= first.getTotalBytes()) {
                        writer.finish();
                        return true;
                    }
                    part = ask(controllers, first.getCapture(), written);
                    if (part.getCapture() != first.getCapture()
                            || part.getPart().isEmpty()) {
                        return false;
                    }
                }
            } catch (IOException e) {
                throw cantWrite(e);
            }
        }

        private String abandon(SnapshotWriter writer) {
            try {
                writer.close();
                return writer.isFinished() ? file + " was written" : "nothing was written";
            } catch (IOException e) {
                return "an incomplete file remains next to " + file + ": " + e;
            }
        }

        private CallException cantWrite(IOException e) {
            if (e instanceof FileAlreadyExistsException) {
                return new CallException(
                        ExitCode.PRECONDITION, file + " already exists; nothing was written. Choose another file");
            }
            String reason = e instanceof NoSuchFileException ? "its directory does not exist" : e.toString();
            return new CallException(ExitCode.FAILED, "cannot write " + file + ": " + reason);
        }

        private static SnapshotReply ask(Controllers controllers, long capture, long offset) throws CallException {
            return controllers
                    .askLeader(
                            false,
                            () -> ClientFrame.newBuilder()
                                    .setOperator(OperatorRequest.newBuilder()
                                            .setSnapshot(SnapshotRequest.newBuilder()
                                                    .setCapture(capture)
                                                    .setOffset(offset))))
                    .getOperator()
                    .getSnapshot();
        }

        private static ClusterSnapshotHeader header(String cluster, long index, long term, long contentBytes) {
            return ClusterSnapshotHeader.newBuilder()
                    .setControllerCluster(cluster)
                    .setIndex(index)
                    .setTerm(term)
                    .setContentBytes(contentBytes)
                    .setTakenAtWallMs(System.currentTimeMillis())
                    .setSoftwareVersion(Version.current())
                    .build();
        }
    }

    @Command(
            name = "status",
            description = {
                "Verifies a snapshot file and summarizes its content. Does not contact a controller.",
                "Exit codes: 0 the file is intact, 1 it is corrupt or unreadable."
            })
    static final class Status extends SessionCommand {

        @Parameters(paramLabel = "FILE", description = "A file written by \"mqctl snapshot save\".")
        private Path file;

        @Override
        public Integer call() throws CallException {
            session().print(report("Snapshot", file, read(file)));
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "restore",
            description = {
                "Creates the store of an initial member of a new cluster from a snapshot file. Does not contact"
                        + " a controller.",
                "Run it with the same file for every initial member, before you start any of them. The new"
                        + " cluster needs a new controllerClusterToken. Groups and replicas are restored. Masters and"
                        + " SyncStateSets may be outdated, so each group elects a master by the commit logs of its live"
                        + " replicas.",
                "Epochs and new broker ids start far above those in the file, so that they never decrease."
            })
    static final class Restore extends StoreCommand.OfConfiguration {
        @Parameters(paramLabel = "FILE", description = "A file written by \"mqctl snapshot save\".")
        private Path file;

        @Option(names = "--dry-run", description = "Check whether the restore is possible, and change nothing.")
        private boolean dryRun;

        @Override
        public Integer call() throws CallException {
            ControllerConfig config = config();
            ClusterSnapshot snapshot = read(file);
            Optional<String> hindrance = RestoredStore.hindrance(config, snapshot);
            if (hindrance.isPresent()) {
                throw new CallException(ExitCode.PRECONDITION, hindrance.get());
            }
            if (!dryRun) {
                session().waiting().say("writing " + RestoredStore.storeOf(config));
                make(config, snapshot);
            }
            Path store = RestoredStore.storeOf(config);
            session()
                    .print(report("SnapshotRestoration", file, snapshot)
                            .field("restored", !dryRun)
                            .field("controller", config.self().value())
                            .field("newCluster", config.raftCluster())
                            .field("store", store.toString())
                            .line(
                                    dryRun
                                            ? "possible: " + store + " would be created"
                                            : "made: " + store + " for controller " + config.self() + " of the cluster "
                                                    + config.raftCluster()));
            return ExitCode.OK.number();
        }

        private static void make(ControllerConfig config, ClusterSnapshot snapshot) throws CallException {
            try {
                RestoredStore.make(config, snapshot);
            } catch (IOException e) {
                throw new CallException(
                        ExitCode.FAILED,
                        "cannot create the controller store at " + RestoredStore.storeOf(config) + ": " + e);
            }
        }
    }

    private static ClusterSnapshot read(Path file) throws CallException {
        try {
            return ClusterSnapshot.read(file);
        } catch (NoSuchFileException e) {
            throw new CallException(ExitCode.PRECONDITION, file + " does not exist");
        } catch (IOException e) {
            throw new CallException(ExitCode.FAILED, "cannot use " + file + ": " + e.getMessage());
        }
    }

    private static Report report(String kind, Path file, ClusterSnapshot snapshot) {
        ClusterSnapshotHeader header = snapshot.header();
        ClusterMetadata metadata = snapshot.state().metadata();
        int replicas = replicasIn(metadata);
        String after = snapshot.state().decidedTerm() + "/" + snapshot.state().sequence();
        String takenAt = Instant.ofEpochMilli(header.getTakenAtWallMs()).toString();
        return new Report(kind)
                .field("file", file.toString())
                .field("version", ClusterSnapshot.VERSION)
                .field("cluster", header.getControllerCluster())
                .field("index", header.getIndex())
                .field("term", header.getTerm())
                .field("after", after)
                .field("groups", metadata.groups().size())
                .field("replicas", replicas)
                .field("removedGroups", metadata.tombstones().size())
                .field("bytes", snapshot.fileBytes())
                .field("takenAt", takenAt)
                .field("takenBy", header.getSoftwareVersion())
                .field("hash", snapshot.hash())
                .table(new Table("WHAT", "VALUE")
                        .row("file", file)
                        .row("cluster", header.getControllerCluster())
                        .row("log up to", header.getIndex())
                        .row("term", header.getTerm())
                        .row("state after", after)
                        .row("groups", metadata.groups().size())
                        .row("replicas", replicas)
                        .row("removed groups", metadata.tombstones().size())
                        .row("taken at", takenAt)
                        .row("taken by", header.getSoftwareVersion())
                        .row("size", Cell.bytes(snapshot.fileBytes()))
                        .row("version", ClusterSnapshot.VERSION)
                        .row("hash", snapshot.hash()));
    }

    private static int replicasIn(ClusterMetadata metadata) {
        int[] count = new int[1];
        metadata.groups().forEach((key, group) -> count[0] += group.replicas().size());
        return count[0];
    }
}
