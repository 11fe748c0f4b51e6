package io.mqcontroller.agent.queues.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.replication.LifecycleGroup;
import io.mqcontroller.agent.replication.LifecycleGroup.Kind;
import io.mqcontroller.agent.replication.LifecycleGroup.Storage;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreTruncation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no file which RocketMQ leaves behind changes what a store delivers, or keeps it from starting. */
@Tag("stores")
class LeftoverFilesTest {
    private static final QueueId QUEUE = new QueueId("t", 0);

    private LifecycleGroup group;
    private DefaultMessageStore store;

    @BeforeEach
    void begin(@TempDir Path folder) throws Exception {
        group = new LifecycleGroup(folder, false, Set.of());
        group.begin(group.newReplica(Storage.FILES));
        store = group.master().store();
    }

    @AfterEach
    void close() {
        group.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"SIMPLE", "BATCH"})
    void aQueueThatIsDeletedDuringAReadDoesNotReturn(Kind kind) throws Exception {
        createAndSend(kind, 11, 10);
        MappedFile read = queueFiles().getLastMappedFile();

        assertTrue(read.hold());
        group.delete(QUEUE.topic());
        read.release();

        createAndSend(kind, 2, 10);
        group.restartAll(group.master());
    }

    @Test
    void aTruncationDeletesFilesThatAreBeingRead() {
        long end = store.getMaxPhyOffset();
        createAndSend(Kind.SIMPLE, Storage.FILES.entriesPerFile() + 1, 10_000);
        List<MappedFile> read = List.of(
                queueFiles().getLastMappedFile(),
                store.getCommitLog().getMappedFileQueue().getLastMappedFile());

        read.forEach(file -> assertTrue(file.hold()));
        StoreTruncation.cut(store, end);
        read.forEach(MappedFile::release);

        assertEquals(end, store.getMaxPhyOffset());
        read.forEach(file -> assertFalse(file.getFile().exists(), file.getFileName()));
    }

    @ParameterizedTest
    @EnumSource(names = {"SIMPLE", "BATCH"})
    void aStoreStartsWithAQueueFileThatNeverGotItsFirstEntry(Kind kind) throws Exception {
        createAndSend(kind, Storage.FILES.entriesPerFile(), 10);
        MappedFile full = queueFiles().getLastMappedFile();
        writeEmptyFile(full.getFile().toPath().getParent(), full.getFileSize(), full.getFileSize());

        restartAndSend();
    }

    @Test
    void aStoreStartsWithACompactionFileThatNeverGotItsIndex() throws Exception {
        createAndSend(Kind.COMPACTED, Storage.FILES.entriesPerFile(), 10);
        Path compactionLog = group.master().folder().resolve("compaction/compactionLog/t/0");
        writeEmptyFile(compactionLog, StoreReplica.FILE_BYTES, StoreReplica.FILE_BYTES);

        restartAndSend();
    }

    /** RocketMQ has created the slave's next file in advance, and the master's log now begins behind it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlaveThatRestartedItsReplicationKeepsItsNewLog(boolean killed) throws Exception {
        StoreReplica master = group.master();
        StoreReplica slave = group.newReplica(Storage.FILES);
        group.join(slave, false);
        group.check();
        group.cutOff(slave);
        group.expire(List.of(master));
        group.expire(List.of(master));
        group.follow(slave);
        createAndSend(Kind.SIMPLE, 3, 10);

        if (killed) {
            group.killAll();
            group.startAll(slave);
        } else {
            group.restartAll(slave);
        }

        assertEquals(master.store().getMinPhyOffset(), slave.store().getMinPhyOffset());
    }

    /** Release 0.5.0 left that file when it was killed. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aStoreOpensWholeWithAnUnusedFileBeforeItsLog(int distanceInFiles) throws Exception {
        StoreReplica master = group.master();
        group.expire(List.of(master));
        group.expire(List.of(master));
        createAndSend(Kind.SIMPLE, 3, 10);
        long begin = store.getMinPhyOffset();
        master.queues().checkpoint();
        group.killAll();
        clearLogFile(master, begin - (long) distanceInFiles * StoreReplica.FILE_BYTES);

        group.startAll(master);
        group.restartAll(master);

        assertEquals(begin, master.store().getMinPhyOffset());
        assertEquals(3, master.store().getMaxOffsetInQueue(QUEUE.topic(), QUEUE.number()));
    }

    @Test
    void aFirstFileThatHasLostItsMessagesIsNotTakenForAnExpiredOne() throws Exception {
        StoreReplica slave = group.newReplica(Storage.FILES);
        group.join(slave, false);
        createAndSend(Kind.SIMPLE, 3, StoreReplica.FILE_BYTES / 2);
        group.stop(slave);
        clearLogFile(slave, 0);

        group.join(slave, false);

        slave.awaitAllOf(group.master());
        assertEquals(0, slave.store().getMinPhyOffset());
    }

    private static void clearLogFile(StoreReplica replica, long offset) throws Exception {
        writeEmptyFile(replica.folder().resolve("commitlog"), offset, StoreReplica.FILE_BYTES);
    }

    private static void writeEmptyFile(Path directory, long offset, int fileBytes) throws Exception {
        Files.write(directory.resolve(UtilAll.offset2FileName(offset)), new byte[fileBytes]);
    }

    private void restartAndSend() throws Exception {
        group.restartAll(group.master());
        group.send(QUEUE, 10);
        group.check();
    }

    private void createAndSend(Kind kind, int messages, int bytes) {
        group.create(QUEUE.topic(), kind);
        for (int i = 0; i < messages; i++) {
            group.send(QUEUE, bytes);
        }
        group.check();
    }

    private MappedFileQueue queueFiles() {
        return StoreInternals.filesOf(store.getConsumeQueue(QUEUE.topic(), QUEUE.number()))
                .orElseThrow();
    }
}
