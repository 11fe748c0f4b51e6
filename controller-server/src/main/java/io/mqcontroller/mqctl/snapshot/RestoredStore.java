package io.mqcontroller.mqctl.snapshot;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.decide.RestoreMetadata;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Effect;
import io.mqcontroller.raft.core.HardState;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.log.LogStore;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.wire.Folders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Builds the store of a first controller of a new cluster from a snapshot. Made from the same file, the
 * stores of all of them hold the same.
 */
public final class RestoredStore {
    private RestoredStore() {}

    /** Why no store can be made for this controller; empty if it can. */
    public static Optional<String> hindrance(ControllerConfig config, ClusterSnapshot snapshot) {
        Path store = storeOf(config);
        if (config.raftCluster().equals(snapshot.header().getControllerCluster())) {
            return Optional.of("the snapshot and the configuration both name the cluster " + config.raftCluster()
                    + "; set a new controllerClusterToken on all controllers, such as today's date, so that no controller"
                    + " with an old store can join the restored cluster");
        } else if (config.joins()) {
            return Optional.of(
                    "a controller with controllerInitialClusterState=existing gets its state from the leader;"
                            + " restore only the initial members of the new cluster");
        } else if (Files.exists(store) || Files.exists(store.resolveSibling(store.getFileName() + ".being-replaced"))) {
            return Optional.of(
                    "a controller store already exists at " + store + "; move it away if it is no longer needed");
        }
        return Optional.empty();
    }

    /** Where the store of this controller is. */
    public static Path storeOf(ControllerConfig config) {
        return config.store().resolve("raft");
    }

    /** Makes the store, whole or not at all; nothing may be in the way ({@link #hindrance}). Durable on return. */
    public static void make(ControllerConfig config, ClusterSnapshot snapshot) throws IOException {
        Path store = storeOf(config).toAbsolutePath();
        Path unfinished = store.resolveSibling(store.getFileName() + ".being-restored");
        if (Files.exists(unfinished)) {
            Folders.delete(unfinished);
        }
        Path outermostNew = unfinished;
        while (Files.notExists(outermostNew.getParent())) {
            outermostNew = outermostNew.getParent();
        }
        Files.createDirectories(config.store());
        write(unfinished, new StoreOwner(config.raftCluster(), config.self()), snapshot);
        Files.setPosixFilePermissions(unfinished, PosixFilePermissions.fromString("rwx------"));
        giveToOwnerOf(outermostNew.getParent(), outermostNew);
        FileSync.publish(unfinished, store);
    }

    /** It is root who restores, and mostly another user whom the folder belongs to and who runs the controller. */
    private static void giveToOwnerOf(Path folder, Path made) throws IOException {
        PosixFileAttributes owners = Files.readAttributes(folder, PosixFileAttributes.class);
        if (owners.owner().equals(Files.getOwner(made))
                || !Files.getAttribute(made, "unix:uid").equals(0)) {
            return;
        }
        try (Stream<Path> all = Files.walk(made)) {
            for (Path path : all.toList()) {
                PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
                view.setOwner(owners.owner());
                view.setGroup(owners.group());
            }
        }
    }

    private static void write(Path folder, StoreOwner owner, ClusterSnapshot snapshot) throws IOException {
        ReplicatedState old = snapshot.state();
        ReplicatedState restored =
                new ReplicatedState(RestoreMetadata.from(old.metadata()), old.decidedTerm(), old.sequence());
        // Terms go on, too: which batch of decisions follows the last one is told by them.
        LogPosition last = new LogPosition(
                Math.max(snapshot.header().getTerm(), old.decidedTerm()),
                snapshot.header().getIndex());
        try (RocksLogStore log = RocksLogStore.open(folder, owner)) {
            HardState hardState = new HardState(last.term(), Optional.empty(), last.index(), 0);
            try (LogStore.SnapshotSink sink = log.beginSnapshot(last, chainOf(snapshot), Bytes.EMPTY)) {
                SnapshotCodec.write(restored, sink.content());
                sink.commit();
            }
            log.write(List.of(new Effect.Persist(1, Optional.of(hardState), OptionalLong.empty(), List.of())));
            log.recover();
        }
    }

    /** Another one for another file: logs that go on behind different snapshots do not fit together. */
    private static long chainOf(ClusterSnapshot snapshot) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(snapshot.hash())).getLong();
    }
}
