package io.mqcontroller.mqctl.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.proto.snapshot.ClusterSnapshotHeader;
import io.mqcontroller.raft.core.HardState;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.RecoveredState;
import io.mqcontroller.raft.core.SnapshotMetadata;
import io.mqcontroller.raft.log.ForeignStoreException;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredStoreTest {
    private static final GroupKey GROUP = new GroupKey("C", "g");

    @TempDir
    Path folder;

    private static ClusterSnapshot snapshot(String hash) {
        ReplicatedState state = new ReplicatedState(
                ClusterMetadata.EMPTY.replayAll(List.of(
                        new MetadataRecord.GroupCreated(GROUP, 1, 0, 0),
                        new MetadataRecord.ReplicaAdded(GROUP, new BrokerId(1), "h:1", "code", 2, false))),
                7,
                9);
        ClusterSnapshotHeader header = ClusterSnapshotHeader.newBuilder()
                .setControllerCluster("old")
                .setIndex(41)
                .setTerm(6)
                .build();
        return new ClusterSnapshot(header, state, hash.repeat(32), 100);
    }

    private ControllerConfig config(String self, String... more) throws IOException, InvalidConfigException {
        Path file = Files.writeString(
                folder.resolve(self + ".conf"),
                "controllerDLegerPeers=n0-127.0.0.1:9877;n1-127.0.0.1:9878\ncontrollerDLegerSelfId=" + self
                        + "\ncontrollerStorePath=" + folder.resolve(self) + "\n" + String.join("\n", more));
        return ConfigLoader.load(Optional.of(file), Map.of(), "/nowhere").config();
    }

    @Test
    void theStoreGoesOnWhereTheSnapshotEndsAndNobodyIsMasterInIt() throws Exception {
        ControllerConfig config = config("n0", "controllerDLegerGroup=new");
        assertEquals(Optional.empty(), RestoredStore.hindrance(config, snapshot("0a")));
        RestoredStore.make(config, snapshot("0a"));
        assertTrue(RestoredStore.hindrance(config, snapshot("0a")).orElseThrow().contains("already"));
        assertEquals(
                "rwx------",
                PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(config.store().resolve("raft"))));

        try (RocksLogStore store = open(config)) {
            RecoveredState recovered = store.recover();
            assertEquals(
                    new HardState(7, Optional.empty(), 41), recovered.hardState(), "no term of a decision comes again");
            assertEquals(
                    new LogPosition(7, 41), recovered.snapshot().orElseThrow().last());
            assertEquals(RecoveredState.BOOTSTRAPPED, recovered.incarnation());
            try (InputStream content = store.openSnapshot(recovered.snapshot().get())) {
                ReplicatedState state = SnapshotCodec.read(content);
                assertEquals(9, state.sequence());
                BrokerGroup group = state.metadata().group(GROUP).orElseThrow();
                assertEquals(1_000, group.masterEpoch());
                assertEquals(Optional.empty(), group.master());
            }
        }
    }

    @Test
    void aTokenKeepsTheNameButSeparatesTheStores() throws Exception {
        ControllerConfig restored = config("n0", "controllerDLegerGroup=old", "controllerClusterToken=second");
        assertEquals(Optional.empty(), RestoredStore.hindrance(restored, snapshot("0a")));
        RestoredStore.make(restored, snapshot("0a"));

        assertEquals("old", restored.cluster());
        open(restored).close();
        ControllerConfig before = config("n0", "controllerDLegerGroup=old");
        assertThrows(ForeignStoreException.class, () -> open(before));
    }

    @Test
    void logsThatGoOnBehindDifferentFilesDoNotFitTogether() throws Exception {
        RestoredStore.make(config("n0", "controllerDLegerGroup=new"), snapshot("0a"));
        RestoredStore.make(config("n1", "controllerDLegerGroup=new"), snapshot("0b"));
        assertTrue(chainOf("n0") != chainOf("n1"));
    }

    private long chainOf(String self) throws Exception {
        try (RocksLogStore store = open(config(self, "controllerDLegerGroup=new"))) {
            return store.recover().snapshot().map(SnapshotMetadata::chain).orElseThrow();
        }
    }

    private static RocksLogStore open(ControllerConfig config) throws IOException {
        return RocksLogStore.open(RestoredStore.storeOf(config), new StoreOwner(config.raftCluster(), config.self()));
    }

    @Test
    void whatWasCutShortBeforeIsBegunAnew() throws Exception {
        ControllerConfig config = config("n0", "controllerDLegerGroup=new");
        Path unfinished = Files.createDirectories(config.store().resolve("raft.being-restored"));
        Files.writeString(unfinished.resolve("CURRENT"), "half");
        RestoredStore.make(config, snapshot("0a"));
        assertTrue(Files.notExists(unfinished));
        open(config).close();
    }

    /** As root, another user's; as another user, one's own. */
    @Test
    void allOfItBelongsToTheOwnerOfTheFolderAroundIt() throws Exception {
        if (Files.getAttribute(folder, "unix:uid").equals(0)) {
            Files.setAttribute(folder, "unix:uid", 12_345);
            Files.setAttribute(folder, "unix:gid", 12_346);
        }
        ControllerConfig config = config("n0", "controllerDLegerGroup=new");
        RestoredStore.make(config, snapshot("0a"));
        try (Stream<Path> all = Files.walk(config.store())) {
            for (Path path : all.toList()) {
                assertEquals(ownersOf(folder), ownersOf(path), path.toString());
            }
        }
    }

    private static Map<String, Object> ownersOf(Path path) throws IOException {
        return Files.readAttributes(path, "unix:uid,gid");
    }

    @Test
    void theSameClusterAndOneThatJoinsAreRefused() throws Exception {
        assertTrue(RestoredStore.hindrance(config("n0", "controllerDLegerGroup=old"), snapshot("0a"))
                .orElseThrow()
                .contains("a new controllerClusterToken"));
        assertTrue(RestoredStore.hindrance(
                        config("n0", "controllerDLegerGroup=new", "controllerInitialClusterState=existing"),
                        snapshot("0a"))
                .isPresent());
    }
}
