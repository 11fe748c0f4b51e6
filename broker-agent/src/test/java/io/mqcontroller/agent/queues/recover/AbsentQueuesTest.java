package io.mqcontroller.agent.queues.recover;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.replication.LifecycleGroup;
import io.mqcontroller.agent.replication.LifecycleGroup.Kind;
import io.mqcontroller.agent.replication.LifecycleGroup.Storage;
import io.mqcontroller.agent.replication.StoreDamage;
import io.mqcontroller.agent.replication.StoreReplica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a lost queue is restored, and that a deleted one is not. {@link LifecycleGroup} checks the consumer's view at each step. */
@Tag("stores")
class AbsentQueuesTest {
    private static final QueueId QUEUE = new QueueId("t", 0);
    private static final QueueId BUSY = new QueueId("busy", 0);

    @TempDir
    Path folder;

    private LifecycleGroup group;
    private StoreReplica first;
    private StoreReplica second;

    @BeforeEach
    void begin() throws Exception {
        group = new LifecycleGroup(folder, false, Set.of());
        first = group.newReplica(Storage.FILES);
        second = group.newReplica(Storage.FILES);
        group.begin(first);
        group.join(second, false);
        group.create("t", Kind.LIGHT);
        group.create("busy", Kind.SIMPLE);
        send(QUEUE, 40, 10);
        group.check();
    }

    @AfterEach
    void close() {
        group.close();
    }

    @ParameterizedTest
    @CsvSource({
        "t, true",
        "t, false",
        "t/0/00000000000000000000, true",
        "t/0/00000000000000000320, true",
        "t/0/00000000000000000640, true"
    })
    void aReplicaThatLostAQueueRebuildsItBeforeItIsElected(String lost, boolean inCheckpoint) throws Exception {
        // RocketMQ's own recovery reads only the last files of the log.
        send(BUSY, 12, StoreReplica.FILE_BYTES / 2);
        group.check();
        if (inCheckpoint) {
            second.queues().checkpoint();
        }
        group.killAll();
        lose(second, "consumequeue/" + lost);

        group.startAll(second);

        send(QUEUE, 1, 10);
        group.check();
    }

    @ParameterizedTest
    @CsvSource({"SIMPLE, 0", "SIMPLE, 16", "BATCH, 0"})
    void aLostFileWhoseMessagesAreAllBeyondTheConfirmOffsetIsRestored(Kind kind, int firstLostEntry) throws Exception {
        group.create("late", kind);
        Map<Path, byte[]> stale = checkpointsOf(second);
        send(new QueueId("late", 0), 40, 12);
        group.killAll();
        restore(stale);
        lose(
                second,
                (kind == Kind.BATCH ? "batchconsumequeue" : "consumequeue") + "/late/0/"
                        + UtilAll.offset2FileName((long) firstLostEntry * ConsumeQueue.CQ_STORE_UNIT_SIZE));

        group.startAll(second);

        send(new QueueId("late", 0), 1, 12);
        group.check();
    }

    @Test
    void aQueueThatIsLostRightAfterItsRebuildFromTheMasterIsRestored() throws Exception {
        send(BUSY, 12, StoreReplica.FILE_BYTES / 2);
        group.check();
        group.stop(second);
        lose(second, "consumequeue/t");
        lose(second, "queueCheckpoint");
        group.join(second, false);
        group.killAll();
        lose(second, "consumequeue/t");

        group.startAll(second);

        assertEquals(40, second.store().getMaxOffsetInQueue("t", 0));
    }

    @Test
    void aNewSlavesQueueThatIsTornWithinItsPaddingIsRebuilt() throws Exception {
        group.expire(List.of(first, second));
        StoreReplica fresh = group.newReplica(Storage.FILES);
        group.join(fresh, false);
        Map<Path, byte[]> stale = checkpointsOf(fresh);
        group.killAll();
        restore(stale);
        tear(fresh, "consumequeue/filler/0", ConsumeQueue.CQ_STORE_UNIT_SIZE);

        group.startAll(fresh);

        assertEquals(
                first.store().getMaxOffsetInQueue("filler", 0), fresh.store().getMaxOffsetInQueue("filler", 0));
    }

    @Test
    void aLostQueueWhoseMessagesHaveExpiredKeepsItsEnd() throws Exception {
        group.expire(List.of(first, second));
        group.killAll();
        lose(second, "consumequeue");

        group.startAll(second);

        assertEquals(40, second.store().getMaxOffsetInQueue("t", 0));
    }

    @Test
    void aStaleCopyOfADeletedQueueDoesNotReplaceItsExpiredSuccessor() throws Exception {
        group.stop(second);
        StoreReplica backup = group.cloneOf(second);
        group.join(second, false);
        group.delete("t");
        group.create("t", Kind.LIGHT);
        send(QUEUE, 2, 10);
        group.check();
        group.expire(List.of(first, second));
        group.killAll();
        lose(second, "consumequeue/t");
        StoreDamage.copy(
                backup.folder().resolve("consumequeue/t"), second.folder().resolve("consumequeue/t"));

        group.startAll(second);

        assertEquals(2, second.store().getMaxOffsetInQueue("t", 0));
    }

    /** RocketMQ's recovery appends the messages of the log's last files, so that both ends of the queue are correct. */
    @Test
    void aTornBatchQueueGetsNoGap() throws Exception {
        QueueId batches = new QueueId("batches", 0);
        group.create(batches.topic(), Kind.BATCH);
        send(batches, 5, 10);
        send(BUSY, 12, StoreReplica.FILE_BYTES / 2);
        send(batches, 1, 10);
        group.restartAll(first);
        group.killAll();
        tear(second, "batchconsumequeue/batches/0", BatchConsumeQueue.CQ_STORE_UNIT_SIZE);

        group.startAll(second);

        assertEquals(
                3, second.store().getConsumeQueue(batches.topic(), 0).get(3).getQueueOffset());
    }

    @Test
    void aMasterThatCannotNoticeItsLossRejectsSendsAndHandsOver() throws Exception {
        electSecondWithoutQueueAndCheckpoint();

        within("the master is unfit")
                .until(() -> second.queues()
                        .problem()
                        .orElse("")
                        .startsWith("queue 0 of topic t lacks messages that replica 1 has"));
        assertEquals(PutMessageStatus.SERVICE_NOT_AVAILABLE, second.write("under a used offset"));
        assertEquals(Optional.empty(), first.queues().problem());

        first.lead(3, Set.of(first.id()));
        second.follow(first, 3);
        second.awaitAllOf(first);
        within("it is repaired").until(() -> second.store().getMaxOffsetInQueue("t", 0) == 40);
    }

    @Test
    void aSlaveKeepsWhatAnOlderMasterLacksUntilTheTopicIsDeleted() throws Exception {
        second.host().servesQueues = false;
        electSecondWithoutQueueAndCheckpoint();

        within("the slave names its doubt")
                .until(() -> first.queues().problem().orElse("").contains("no deletion is recorded"));
        assertEquals(40, first.store().getMaxOffsetInQueue("t", 0));

        second.host().topics.remove("t");
        first.host().copyOf(second.host());
        within("the slave is fit").until(first.queues().compareNow()::getAsBoolean);
        assertEquals(0, first.store().getMaxOffsetInQueue("t", 0));
    }

    @Test
    void aMasterIsNotDamagedIfItOnlyLacksWhatHadExpiredOnItsPredecessor() throws Exception {
        group.join(group.newReplica(Storage.FILES), false);
        group.expire(List.of(first));
        group.check();
        group.stop(second);
        lose(second, "consumequeue/t");
        lose(second, "queueCheckpoint");
        group.join(second, false);

        group.switchOver(second);
        group.awaitFit();

        send(QUEUE, 1, 10);
        group.check();
    }

    private void electSecondWithoutQueueAndCheckpoint() throws Exception {
        send(BUSY, 1, 10);
        group.check();
        group.stop(second);
        lose(second, "consumequeue/t");
        lose(second, "queueCheckpoint");
        second.restart(false);
        second.lead(2, Set.of(second.id()));
        first.follow(second, 2);
        first.awaitAllOf(second);
    }

    @Test
    void deletedMessagesDoNotReturnAfterACrashEvenIfAFileOfRecordsIsLost() throws Exception {
        group.delete("t");
        group.create("t", Kind.LIGHT);
        group.killAll();
        lose(second, "deletions");

        group.startAll(second);

        assertEquals(0, second.store().getMaxOffsetInQueue("t", 0));
        send(QUEUE, 1, 10);
        group.check();
    }

    @ParameterizedTest
    @CsvSource({"t, %LMQ%t", "%LMQ%t, t"})
    void aMessageStaysInThoseOfItsQueuesThatWereNotDeleted(String deleted, String kept) throws Exception {
        first.store().deleteTopics(Set.of(deleted));
        first.kill();
        lose(first, "consumequeue/" + kept);

        first.restart(true);
        first.lead(2, Set.of(first.id()));

        assertEquals(0, first.store().getMaxOffsetInQueue(deleted, 0));
        assertEquals(40, first.store().getMaxOffsetInQueue(kept, 0));
    }

    @Test
    void theRecordOfADeletionThatAFailoverUndidHidesNothing() throws Exception {
        second.disconnect();
        first.fallSilent();
        first.write("unreplicated", 5);
        first.store().deleteTopics(Set.of("t"));
        group.stop(second);
        second.restart(false);
        group.failOver(second, Optional.empty());
        send(QUEUE, 2, 10);

        group.join(first, true);
        group.killAll();
        group.startAll(first);

        assertEquals(42, first.store().getMaxOffsetInQueue("t", 0));
    }

    @Test
    void aTopicThatAnOlderReleaseDeletedIsNotRestoredAfterTheNextUpgrade() throws Exception {
        group.stop(second);
        first.close();
        StoreReplica beforeRollback = group.cloneOf(first);
        first.restart(false);
        first.lead(1, Set.of(first.id()));
        group.delete("t");
        send(BUSY, 1, 10);
        first.close();
        for (String file : List.of("queueCheckpoint", "deletions", "deletions.copy")) {
            Files.copy(
                    beforeRollback.folder().resolve(file),
                    first.folder().resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }

        first.restart(false);

        assertEquals(0, first.store().getMaxOffsetInQueue("t", 0));
    }

    /** Otherwise the time for all batches grows with the square of their number. */
    @Test
    void eachBatchOfARebuildScansTheLogFromALaterPosition() throws Exception {
        for (int number = 0; number < 130; number++) {
            MessageExtBrokerInner message = StoreReplica.message("m", Map.of());
            message.setTopic("many");
            message.setQueueId(number);
            assertTrue(first.store().putMessage(message).isOk());
        }
        send(BUSY, 1, 10);
        group.check();
        group.stop(second);
        lose(second, "consumequeue/many");
        lose(second, "queueCheckpoint");
        List<Path> plans = new CopyOnWriteArrayList<>();
        second.host().afterCall = () -> {
            if (keepNewPlan(plans)) {
                send(BUSY, 1, 10);
                group.consume(BUSY);
                // Makes the master read its queues again, however recently it has.
                first.confirmDeletions();
            }
        };

        group.join(second, false);
        second.awaitAllOf(first);
        within("all is rebuilt").until(() -> second.queues().problem().isEmpty());

        Set<Long> scannedFrom = new HashSet<>();
        for (Path plan : plans) {
            scannedFrom.add(ByteBuffer.wrap(Files.readAllBytes(plan)).getLong(Integer.BYTES));
        }
        assertEquals(3, scannedFrom.size());
    }

    private boolean keepNewPlan(List<Path> plans) {
        try (var drafts = Files.newDirectoryStream(second.folder(), "queueRebuild*.draft")) {
            for (Path draft : drafts) {
                Path kept = folder.resolve(draft.getFileName());
                if (!plans.contains(kept)) {
                    return plans.add(Files.createLink(kept, draft));
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void send(QueueId queue, int messages, int bytes) {
        for (int i = 0; i < messages; i++) {
            group.send(queue, bytes);
        }
    }

    private static Map<Path, byte[]> checkpointsOf(StoreReplica replica) throws IOException {
        Map<Path, byte[]> files = new HashMap<>();
        for (String name : List.of("checkpoint", "queueCheckpoint")) {
            Path file = replica.folder().resolve(name);
            files.put(file, Files.readAllBytes(file));
        }
        return files;
    }

    private static void restore(Map<Path, byte[]> files) throws IOException {
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    private static void tear(StoreReplica replica, String queue, int intactBytes) throws IOException {
        Path file = replica.folder().resolve(queue).resolve("0".repeat(20));
        byte[] entries = Files.readAllBytes(file);
        Arrays.fill(entries, intactBytes, entries.length, (byte) 0);
        Files.write(file, entries);
    }

    private static void lose(StoreReplica replica, String path) {
        assertTrue(Files.exists(replica.folder().resolve(path)), path);
        UtilAll.deleteFile(replica.folder().resolve(path).toFile());
    }
}
