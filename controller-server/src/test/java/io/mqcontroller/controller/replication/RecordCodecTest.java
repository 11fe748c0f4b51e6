package io.mqcontroller.controller.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.loop.ControllerEvent;
import io.mqcontroller.controller.loop.CoreHarness;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.Admission;
import io.mqcontroller.controller.state.Binding;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LogMark;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Promotion;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Tails;
import io.mqcontroller.controller.state.Tombstone;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.metadata.SnapshotHeader;
import io.mqcontroller.raft.core.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordCodecTest {
    private static final GroupKey GROUP = new GroupKey("C", "broker-a");

    /** One record of each kind. */
    private static final DecidedBatch ALL = new DecidedBatch(
            7,
            3,
            List.of(
                    new MetadataRecord.GroupCreated(GROUP, 1, 0, 0),
                    new MetadataRecord.ReplicaAdded(
                            GROUP, new BrokerId(1), "10.0.0.1:10911", "10.0.0.1:10911;17", 2, false),
                    new MetadataRecord.ReplicaAdded(GROUP, new BrokerId(2), "10.0.0.2:10911", "", 3, false),
                    new MetadataRecord.ReplicaRegistered(GROUP, new BrokerId(2), "10.0.0.3:10911", false),
                    new MetadataRecord.MasterChanged(
                            GROUP,
                            Optional.of(new BrokerId(1)),
                            1,
                            new SyncStateSet(CoreHarness.ids(1), 1),
                            ElectionReason.FIRST,
                            false),
                    new MetadataRecord.SyncStateSetChanged(GROUP, new SyncStateSet(CoreHarness.ids(1, 2), 2)),
                    new MetadataRecord.MasterChanged(
                            GROUP,
                            Optional.empty(),
                            2,
                            new SyncStateSet(CoreHarness.ids(1, 2), 2),
                            ElectionReason.MASTER_DEAD,
                            false),
                    new MetadataRecord.MasterChanged(
                            GROUP,
                            Optional.of(new BrokerId(2)),
                            3,
                            new SyncStateSet(CoreHarness.ids(2), 3),
                            ElectionReason.MASTER_MISSING,
                            true),
                    new MetadataRecord.ReplicasRemoved(GROUP, CoreHarness.ids(1)),
                    new MetadataRecord.GroupRemoved(GROUP, new Tombstone(3, 3, 3))));

    @Test
    void bytesOfEachRecordStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v1.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(ALL).toByteArray()));
        assertEquals(ALL, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v1.hex")))));
    }

    /** What version 2 of the records added. */
    private static final DecidedBatch WITH_AGENTS = new DecidedBatch(
            7,
            4,
            List.of(
                    new MetadataRecord.GroupCreated(GROUP, 1, 0, 0),
                    new MetadataRecord.ReplicaAdded(GROUP, new BrokerId(1), "10.0.0.1:10911", "", 2, true),
                    new MetadataRecord.ReplicaAdded(
                            GROUP, new BrokerId(2), "10.0.0.2:10911", "10.0.0.2:10911;9", 3, false),
                    new MetadataRecord.ReplicaRegistered(GROUP, new BrokerId(2), "10.0.0.3:10911", true),
                    new MetadataRecord.MasterChanged(
                            GROUP,
                            Optional.of(new BrokerId(1)),
                            2,
                            new SyncStateSet(CoreHarness.ids(1), 3),
                            ElectionReason.MASTER_RESIGNED,
                            false),
                    new MetadataRecord.MasterChanged(
                            GROUP,
                            Optional.of(new BrokerId(2)),
                            3,
                            new SyncStateSet(CoreHarness.ids(2), 4),
                            ElectionReason.MASTER_UNFIT,
                            false)));

    @Test
    void bytesOfRecordsAboutAgentsStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v2.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(WITH_AGENTS).toByteArray()));
        assertEquals(WITH_AGENTS, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v2.hex")))));
    }

    @Test
    void aSnapshotWithAgentsIsReadAndHashedAsReleased() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY.replay(new DecidedBatch(7, 1, WITH_AGENTS.records()));
        assertReleasedSnapshot("snapshot-v2.hex", state);
    }

    /** What version 3 of the records added. */
    private static final DecidedBatch WITH_LEASE =
            new DecidedBatch(7, 5, List.of(new MetadataRecord.MasterLeaseChanged(5_000)));

    @Test
    void bytesOfRecordsAboutLeasesStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v3.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(WITH_LEASE).toByteArray()));
        assertEquals(WITH_LEASE, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v3.hex")))));
    }

    @Test
    void aSnapshotWithItsOwnLeaseIsReadAndHashedAsReleased() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(new DecidedBatch(7, 2, WITH_LEASE.records()));
        assertReleasedSnapshot("snapshot-v3.hex", state);
        ReplicatedState read =
                SnapshotCodec.read(new ByteArrayInputStream(HexFormat.of().parseHex(golden("snapshot-v3.hex"))));
        assertEquals(state, read);
        assertEquals(5_000, read.metadata().masterLeaseMs());
    }

    /** What version 4 of the records added. */
    private static final DecidedBatch WITH_DRAIN = new DecidedBatch(
            7,
            6,
            List.of(
                    new MetadataRecord.ReplicaDrained(GROUP, new BrokerId(2), true),
                    new MetadataRecord.ReplicaDrained(GROUP, new BrokerId(1), false)));

    @Test
    void bytesOfRecordsAboutDrainsStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v4.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(WITH_DRAIN).toByteArray()));
        assertEquals(WITH_DRAIN, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v4.hex")))));
    }

    @Test
    void aSnapshotWithADrainIsReadAndHashedAsReleased() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(new DecidedBatch(7, 2, WITH_DRAIN.records()));
        assertReleasedSnapshot("snapshot-v4.hex", state);
    }

    /** What version 5 of the records added. */
    private static final DecidedBatch WITH_ACK_RULE =
            new DecidedBatch(7, 7, List.of(new MetadataRecord.WeakestAckRuleChanged(GROUP, AckRule.ALL_IN_SYNC)));

    @Test
    void bytesOfRecordsAboutAckRulesStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v5.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(WITH_ACK_RULE).toByteArray()));
        assertEquals(WITH_ACK_RULE, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v5.hex")))));
    }

    @Test
    void aSnapshotWithAnAckRuleIsReadAndHashedAsReleased() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(new DecidedBatch(7, 2, WITH_ACK_RULE.records()));
        assertReleasedSnapshot("snapshot-v5.hex", state);
    }

    /** What version 8 of the records added. */
    private static final DecidedBatch WITH_LIFECYCLE = new DecidedBatch(
            7,
            2,
            List.of(new MetadataRecord.LifecycleChanged(
                    new GroupKey("C", "old"), new Lifecycle(Lifecycle.Phase.RETIRED, 1_000, "ann", 4))));

    @Test
    void bytesOfALifecycleStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v8.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(WITH_LIFECYCLE).toByteArray()));
        assertEquals(
                WITH_LIFECYCLE, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v8.hex")))));

        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(WITH_LIFECYCLE);
        assertReleasedSnapshot("snapshot-v8.hex", state);
    }

    /** What version 9 of the records added. */
    private static final DecidedBatch WITH_MINIMUM =
            new DecidedBatch(7, 2, List.of(new MetadataRecord.MinimumChanged(GROUP, 2)));

    private static final DecidedBatch WITH_ADMISSIONS = new DecidedBatch(
            7,
            2,
            List.of(
                    new MetadataRecord.AdmissionsBegan(1_000),
                    new MetadataRecord.AdmissionChanged(
                            GROUP, Admission.ofNewGroup(2_000).with("10.0.0.9", 3_000)),
                    new MetadataRecord.ReplicaBound(
                            GROUP, new BrokerId(1), new Binding(List.of("10.0.0.2", "10.0.0.1"), "ab"))));

    @Test
    void bytesOfAdmissionsStayAsTheyWereFirstWritten() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(WITH_ADMISSIONS);
        byte[] records = HexFormat.of().parseHex(golden("records-v9-admissions.hex"));
        assertEquals(Bytes.wrap(records), RecordCodec.encode(WITH_ADMISSIONS));
        assertEquals(WITH_ADMISSIONS, RecordCodec.decode(Bytes.wrap(records)));
        assertReleasedSnapshot("snapshot-v9-admissions.hex", state);
    }

    private static final DecidedBatch WITH_DRAINED_SERVERS = new DecidedBatch(
            7,
            2,
            List.of(
                    new MetadataRecord.ServerDrained(Server.nameServer("10.0.0.1:9876"), true, "10.0.0.1"),
                    new MetadataRecord.ServerDrained(Server.controller("n0"), true, "10.0.0.1"),
                    new MetadataRecord.ServerDrained(Server.controller("n1"), true, ""),
                    new MetadataRecord.ServerDrained(Server.controller("n1"), false, "")));

    @Test
    void bytesOfDrainedServersStayAsTheyWereFirstWritten() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(WITH_DRAINED_SERVERS);
        byte[] records = HexFormat.of().parseHex(golden("records-v9-drains.hex"));
        assertEquals(Bytes.wrap(records), RecordCodec.encode(WITH_DRAINED_SERVERS));
        assertEquals(WITH_DRAINED_SERVERS, RecordCodec.decode(Bytes.wrap(records)));
        assertEquals(2, state.metadata().drainedServers().size());
        assertEquals(9, StorageFormat.of(state.metadata()));
        assertReleasedSnapshot("snapshot-v9-drains.hex", state);
    }

    private static final DecidedBatch WITH_SETTINGS = new DecidedBatch(
            7,
            2,
            List.of(
                    new MetadataRecord.SettingsChanged(
                            new SettingsScope("C", "g"),
                            CentralSettings.newBuilder().setRevision(1_001).build()),
                    new MetadataRecord.SettingsChanged(
                            SettingsScope.ofCluster("C"),
                            CentralSettings.newBuilder()
                                    .setRevision(1_002)
                                    .addSettings(CentralSetting.newBuilder()
                                            .setKey("fileReservedTime")
                                            .setValue("96")
                                            .setScope(
                                                    SettingsScope.ofCluster("C").name())
                                            .setAuthor("ann")
                                            .setAuthenticated(true)
                                            .setAtWallMs(1_000))
                                    .build())));

    @Test
    void bytesOfBrokerSettingsStayAsTheyWereFirstWritten() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(WITH_SETTINGS);
        byte[] records = HexFormat.of().parseHex(golden("records-v9-settings.hex"));
        assertEquals(Bytes.wrap(records), RecordCodec.encode(WITH_SETTINGS));
        assertEquals(WITH_SETTINGS, RecordCodec.decode(Bytes.wrap(records)));
        assertEquals(9, StorageFormat.of(state.metadata()));
        assertReleasedSnapshot("snapshot-v9-settings.hex", state);
    }

    @Test
    void bytesOfAMinimumStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v9.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(WITH_MINIMUM).toByteArray()));
        assertEquals(WITH_MINIMUM, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v9.hex")))));

        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(WITH_MINIMUM);
        assertReleasedSnapshot("snapshot-v9.hex", state);
    }

    /** What version 6 of the records added. */
    private static final DecidedBatch WITH_PARTED_LOG = new DecidedBatch(
            7, 8, List.of(new MetadataRecord.ReplicaLogParted(GROUP, new BrokerId(2), OptionalLong.of(12_243_538))));

    @Test
    void bytesOfRecordsAboutPartedLogsStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v6.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(WITH_PARTED_LOG).toByteArray()));
        assertEquals(
                WITH_PARTED_LOG, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v6.hex")))));
    }

    @Test
    void aSnapshotWithAPartedLogIsReadAndHashedAsReleased() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(new DecidedBatch(7, 2, WITH_PARTED_LOG.records()));
        assertReleasedSnapshot("snapshot-v6.hex", state);
    }

    /** What version 7 of the records added. */
    private static final DecidedBatch WITH_MARKS = new DecidedBatch(
            7,
            9,
            List.of(
                    new MetadataRecord.ReplicaLogMarked(GROUP, new BrokerId(1), new LogMark(28_140, 16_384, 1, false)),
                    new MetadataRecord.ReplicaLogMarked(GROUP, new BrokerId(2), new LogMark(0, 0, 0, true)),
                    new MetadataRecord.PromotionChanged(GROUP, Optional.empty()),
                    new MetadataRecord.PromotionChanged(
                            GROUP,
                            Optional.of(new Promotion(CoreHarness.ids(1), Optional.of(new BrokerId(1)), true)))));

    @Test
    void bytesOfRecordsAboutMarksStayAsTheyWereFirstWritten() throws IOException {
        assertEquals(
                golden("records-v7.hex"),
                HexFormat.of().formatHex(RecordCodec.encode(WITH_MARKS).toByteArray()));
        assertEquals(WITH_MARKS, RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v7.hex")))));
    }

    @Test
    void aSnapshotWithMarksIsReadAndHashedAsReleased() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(new DecidedBatch(7, 2, WITH_MARKS.records()));
        assertReleasedSnapshot("snapshot-v7.hex", state);
    }

    @Test
    void aSnapshotWithoutAckRulesIsHashedAsOneThatNeverHadAny() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(new DecidedBatch(7, 2, WITH_ACK_RULE.records()));
        state = new ReplicatedState(
                state.metadata().replay(new MetadataRecord.WeakestAckRuleChanged(GROUP, AckRule.WEAKER)), 7, 1);
        assertReleasedSnapshot("snapshot-v2.hex", state);
    }

    @Test
    void aSnapshotWithoutDrainsIsHashedAsOneThatNeverHadAny() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(new DecidedBatch(7, 2, WITH_DRAIN.records()));
        state = new ReplicatedState(
                state.metadata().replay(new MetadataRecord.ReplicaDrained(GROUP, new BrokerId(2), false)), 7, 1);
        assertReleasedSnapshot("snapshot-v2.hex", state);
    }

    @Test
    void inOldSnapshotsAndRecordsLeasesAreAsLongAsTheyWereThen() throws IOException {
        byte[] snapshot = HexFormat.of().parseHex(golden("snapshot-v2.hex"));
        assertEquals(
                2_000,
                SnapshotCodec.read(new ByteArrayInputStream(snapshot))
                        .metadata()
                        .masterLeaseMs());
        DecidedBatch records = RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v2.hex"))));
        assertEquals(
                2_000,
                ReplicatedState.EMPTY
                        .replay(new DecidedBatch(7, 1, records.records()))
                        .metadata()
                        .masterLeaseMs());
    }

    @Test
    void aLeaseThatIsTheInitialOneAgainIsHashedAsBefore() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(new DecidedBatch(7, 2, WITH_LEASE.records()));
        state = new ReplicatedState(state.metadata().replay(new MetadataRecord.MasterLeaseChanged(2_000)), 7, 1);
        assertReleasedSnapshot("snapshot-v2.hex", state);
    }

    @Test
    void replicasInOldRecordsHaveNoAgent() throws IOException {
        DecidedBatch old = RecordCodec.decode(Bytes.wrap(HexFormat.of().parseHex(golden("records-v1.hex"))));
        ReplicatedState state = ReplicatedState.EMPTY.replay(
                new DecidedBatch(7, 1, old.records().subList(0, 4)));
        state.metadata().group(GROUP).orElseThrow().replicas().values().forEach(r -> assertFalse(r.agent()));
    }

    private static DecidedBatch withLosses() {
        BrokerId one = new BrokerId(1);
        return new DecidedBatch(
                7,
                2,
                List.of(
                        new MetadataRecord.LossesChanged(
                                GROUP,
                                List.of(
                                        new MessageLoss(
                                                one,
                                                MessageLoss.State.DISMISSED,
                                                9,
                                                Optional.of(new MessageLoss.Estimate(2, 700, true)),
                                                Optional.empty()),
                                        new MessageLoss(
                                                one,
                                                MessageLoss.State.OPEN,
                                                10,
                                                Optional.empty(),
                                                Optional.of(Tails.open("t"))))),
                        new MetadataRecord.PauseChanged(GROUP, Optional.empty()),
                        new MetadataRecord.GlobalPauseChanged(Optional.empty()),
                        new MetadataRecord.PauseChanged(
                                GROUP, Optional.of(new ElectionPause(false, 1, 2, "ann", "disk"))),
                        new MetadataRecord.GlobalPauseChanged(Optional.of(new ElectionPause(true, 3, 4, "bob", ""))),
                        new MetadataRecord.CauseNoted(GROUP, MetadataRecord.CauseNoted.Cause.SLAVE_DOWN),
                        new MetadataRecord.ReplicaDrained(GROUP, one, true, 11)));
    }

    @Test
    void bytesOfLossesAndPausesStayAsTheyWereFirstWritten() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, WITH_AGENTS.records()))
                .replay(withLosses());
        Bytes records = RecordCodec.encode(withLosses());
        assertEquals(withLosses(), RecordCodec.decode(records));
        assertEquals(golden("records-v7-losses.hex"), HexFormat.of().formatHex(records.toByteArray()));
        assertReleasedSnapshot("snapshot-v7-losses.hex", state);
    }

    @Test
    void goldenBytesHaveEveryKindOfRecord() {
        Set<Class<?>> written = Stream.of(
                        ALL,
                        WITH_LEASE,
                        WITH_DRAIN,
                        WITH_ACK_RULE,
                        WITH_PARTED_LOG,
                        WITH_MARKS,
                        withLosses(),
                        WITH_LIFECYCLE,
                        WITH_MINIMUM,
                        WITH_ADMISSIONS,
                        WITH_DRAINED_SERVERS,
                        WITH_SETTINGS)
                .flatMap(batch -> batch.records().stream())
                .map(Object::getClass)
                .collect(Collectors.toSet());
        List<Class<?>> kinds = kindsOf(MetadataRecord.class).toList();
        assertEquals(24, kinds.size());
        kinds.forEach(kind -> assertTrue(written.contains(kind), kind + " has no golden bytes"));
    }

    private static Stream<Class<?>> kindsOf(Class<?> sealed) {
        return Arrays.stream(sealed.getPermittedSubclasses())
                .flatMap(kind -> kind.isSealed() ? kindsOf(kind) : Stream.of(kind));
    }

    @Test
    void aSnapshotIsReadAndHashedAsReleased() throws IOException {
        ReplicatedState state = ReplicatedState.EMPTY
                .replay(new DecidedBatch(7, 1, ALL.records()))
                .replay(new DecidedBatch(7, 2, ALL.records().subList(0, 6)))
                .replay(new DecidedBatch(
                        7,
                        3,
                        List.of(
                                new MetadataRecord.GroupCreated(new GroupKey("C", "gone"), 1, 0, 0),
                                new MetadataRecord.GroupRemoved(new GroupKey("C", "gone"), new Tombstone(4, 5, 6)))));
        assertReleasedSnapshot("snapshot-v1.hex", state);
    }

    @Test
    void everyReasonOfAnElectionHasItsNumber() {
        for (ElectionReason reason : ElectionReason.values()) {
            DecidedBatch batch = new DecidedBatch(
                    1,
                    1,
                    List.of(new MetadataRecord.MasterChanged(
                            GROUP, Optional.empty(), 1, SyncStateSet.EMPTY, reason, false)));
            assertEquals(batch, RecordCodec.decode(RecordCodec.encode(batch)));
        }
    }

    @Test
    void recordOfAKindFromTheFutureStopsTheMember() {
        byte[] future = {0x08, 1, 0x10, 1, 0x1a, 3, (byte) 0xfa, 0x01, 0};
        assertThrows(UnreadableRecordException.class, () -> RecordCodec.decode(Bytes.wrap(future)));
        assertThrows(UnreadableRecordException.class, () -> RecordCodec.decode(Bytes.utf8("nonsense")));
    }

    @Test
    void recordThatDoesNotFitTheStateStopsTheMember() {
        CoreHarness h = CoreHarness.leading();
        DecidedBatch stray = new DecidedBatch(
                1, 1, List.of(new MetadataRecord.ReplicasRemoved(new GroupKey("C", "none"), CoreHarness.ids(1))));
        assertThrows(
                UnreadableRecordException.class,
                () -> h.deliver(new ControllerEvent.Committed(List.of(h.raft.append(RecordCodec.encode(stray))))));
    }

    @Test
    void batchTakesEffectOnlyInItsTermAndRightAfterTheOneBefore() {
        ReplicatedState state = ReplicatedState.EMPTY;
        assertTrue(state.accepts(7, new DecidedBatch(7, 1, List.of())));
        assertFalse(state.accepts(8, new DecidedBatch(7, 1, List.of())), "entry of a later term");
        assertFalse(state.accepts(7, new DecidedBatch(7, 2, List.of())), "the one before is lost");
        state = state.replay(new DecidedBatch(7, 1, List.of()));
        assertFalse(state.accepts(7, new DecidedBatch(7, 1, List.of())), "again");
        assertTrue(state.accepts(7, new DecidedBatch(7, 2, List.of())));
        assertTrue(state.accepts(9, new DecidedBatch(9, 1, List.of())));
        assertFalse(state.accepts(9, new DecidedBatch(9, 2, List.of())));
    }

    /**
     * The stored bytes give the state. Its hash is theirs, as in 0.7.0. A new snapshot differs only in its format: 8, which 0.7.0 installs,
     * unless the state needs 9.
     */
    private static void assertReleasedSnapshot(String file, ReplicatedState state) throws IOException {
        byte[] released = HexFormat.of().parseHex(golden(file));
        assertEquals(state, SnapshotCodec.read(new ByteArrayInputStream(released)));
        byte[] hash =
                assertDoesNotThrow(() -> MessageDigest.getInstance("SHA-256")).digest(released);
        assertArrayEquals(hash, StateDigest.sha256(state));

        ByteArrayInputStream in = new ByteArrayInputStream(released);
        SnapshotHeader header = SnapshotHeader.parseDelimitedFrom(in);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        header.toBuilder().setFormat(Math.max(8, header.getFormat())).build().writeDelimitedTo(expected);
        in.transferTo(expected);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        SnapshotCodec.write(state, written);
        assertArrayEquals(expected.toByteArray(), written.toByteArray());
        assertEquals(state, SnapshotCodec.read(new ByteArrayInputStream(written.toByteArray())));
    }

    private static String golden(String name) throws IOException {
        try (InputStream in = RecordCodecTest.class.getResourceAsStream("/golden/" + name)) {
            String hex = new String(in.readAllBytes(), java.nio.charset.StandardCharsets.US_ASCII);
            return Arrays.stream(hex.split("\\s+")).collect(Collectors.joining());
        }
    }
}
