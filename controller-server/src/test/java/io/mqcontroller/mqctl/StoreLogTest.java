package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.replication.DecidedBatch;
import io.mqcontroller.controller.replication.RecordCodec;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Effect;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.HardState;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.ProposalId;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import io.mqcontroller.wire.client.FakeController;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mqctl store log} with a real store. */
class StoreLogTest {
    private static final GroupKey A = new GroupKey("C", "broker-a");
    private static final GroupKey B = new GroupKey("C", "broker-b");
    private static final BrokerId ONE = new BrokerId(1);

    @TempDir
    Path folder;

    private final CtlHarness ctl = new CtlHarness(request -> FakeController.status(StatusCode.OK, ""));
    private String config = "";

    @BeforeEach
    void writeTheStore() throws Exception {
        config = Files.writeString(
                        folder.resolve("n0.conf"),
                        "controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-127.0.0.1:1\ncontrollerDLegerSelfId=n0\n"
                                + "controllerStorePath=" + folder)
                .toString();
        List<Entry> entries = new ArrayList<>();
        add(entries, EntryKind.LEADER_START, Bytes.EMPTY);
        add(
                entries,
                1,
                new MetadataRecord.GroupCreated(A, 1, 0, 0),
                new MetadataRecord.ReplicaAdded(A, ONE, "10.0.0.1:10911", "x", 2, true));
        add(
                entries,
                2,
                new MetadataRecord.MasterChanged(
                        A,
                        Optional.of(ONE),
                        1,
                        new SyncStateSet(new TreeSet<>(Set.of(ONE)), 1),
                        ElectionReason.FIRST,
                        false));
        add(entries, 3, new MetadataRecord.GroupCreated(B, 1, 0, 0));
        // A batch that came too late: another one has its number already.
        add(entries, 3, new MetadataRecord.ReplicaAdded(B, ONE, "10.0.0.1:10921", "x", 2, true));
        try (RocksLogStore store = RocksLogStore.open(folder.resolve("raft"), new StoreOwner("g", new NodeId("n0")))) {
            HardState hardState = new HardState(1, Optional.empty(), 3);
            store.write(List.of(new Effect.Persist(1, Optional.of(hardState), OptionalLong.empty(), entries)));
        }
    }

    private static void add(List<Entry> entries, long sequence, MetadataRecord... records) {
        add(entries, EntryKind.COMMAND, RecordCodec.encode(new DecidedBatch(1, sequence, List.of(records))));
    }

    private static void add(List<Entry> entries, EntryKind kind, Bytes command) {
        long chain = entries.isEmpty()
                ? Entry.CHAIN_START
                : entries.get(entries.size() - 1).chain();
        entries.add(Entry.create(chain, new LogPosition(1, entries.size() + 1), kind, ProposalId.NONE, command));
    }

    @AfterEach
    void stop() {
        ctl.close();
    }

    @Test
    void eachChangeIsALineInWords() {
        assertEquals(0, ctl.run("store", "log", "-c", config), ctl::errors);
        assertEquals("""
                INDEX  TERM  COMMITTED  GROUP       WHAT
                1      1     yes        -           a leader begins its term
                2      1     yes        C/broker-a  group created
                2      1     yes        C/broker-a  replica 1 added at 10.0.0.1:10911
                3      1     yes        C/broker-a  master 1 under epoch 1, in sync [1] at epoch 1 (first)
                4      1     not known  C/broker-b  group created
                5      1     not known  C/broker-b  replica 1 added at 10.0.0.1:10921; not applied, because its leader had lost leadership
                """, ctl.output());
    }

    @Test
    void aRangeAndAGroupCanBeChosen() {
        assertEquals(0, ctl.run("store", "log", "-c", config, "--group", "broker-a", "--from", "3", "-o", "plain"));
        assertEquals(1, ctl.output().lines().count(), ctl.output());
        assertTrue(ctl.output().startsWith("3\t1\tyes\tC/broker-a\tmaster 1"), ctl.output());
        assertEquals(0, ctl.run("store", "log", "-c", config, "--to", "2", "--limit", "1"));
        assertTrue(ctl.output().contains("2 older lines are omitted"), ctl.output());
        assertEquals(2, ctl.run("store", "log", "-c", config, "--from", "3", "--to", "2"));
    }
}
