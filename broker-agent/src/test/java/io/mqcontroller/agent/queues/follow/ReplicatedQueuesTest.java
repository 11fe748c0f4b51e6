package io.mqcontroller.agent.queues.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.replication.LifecycleGroup;
import io.mqcontroller.agent.replication.LifecycleGroup.Kind;
import io.mqcontroller.agent.replication.LifecycleGroup.Storage;
import io.mqcontroller.agent.replication.LifecycleModel;
import io.mqcontroller.agent.replication.QueueMutant;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreTruncation;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.attribute.CQType;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("stores")
class ReplicatedQueuesTest {
    private static final QueueId FIRST = new QueueId("t", 0);
    private static final QueueId SECOND = new QueueId("t", 1);

    @TempDir
    Path folder;

    private LifecycleGroup group;
    private StoreReplica slave;

    @AfterEach
    void close() {
        group.close();
    }

    @ParameterizedTest
    @EnumSource
    void consumersNeedEachPart(QueueMutant mutant) throws Exception {
        begin(Set.of(mutant));
        assertThrows(LifecycleModel.WrongDelivery.class, () -> failOverWhenItMatters(mutant));
        group.close();

        begin(Set.of());
        failOverWhenItMatters(mutant);
    }

    private void failOverWhenItMatters(QueueMutant part) throws Exception {
        createAndSend(part == QueueMutant.NO_TOPIC_REFRESH ? Kind.BATCH : Kind.SIMPLE, FIRST, 10);
        group.consume(FIRST);
        if (part == QueueMutant.NO_COMPARISON) {
            group.expire(List.of(group.master()));
        }
        // No comparison may repair the batch queue before the failover.
        group.master().host().servesQueues = part != QueueMutant.NO_TOPIC_REFRESH;
        group.join(slave, false);
        switch (part) {
            case NO_COMPARISON -> group.awaitFit();
            case NO_TOPIC_REFRESH -> send(SECOND, 3);
            case NO_QUEUE_START, NO_REWIND -> {
                group.awaitFit();
                group.recreateUnnoticed("t");
                send(FIRST, 3);
            }
            case NO_DELETION_WAIT -> {
                group.awaitFit();
                if (slave.host().mutants.contains(part)) {
                    group.master().fallSilent();
                }
                group.delete("t");
                group.confirmDeletions();
            }
        }
        group.failOver(slave, Optional.empty());
    }

    /** A rolling upgrade begins with the slave. */
    @Test
    void aSlaveOfAnOlderMasterHealsWhatAnOlderAgentHasLeft() throws Exception {
        begin(Set.of());
        group.master().host().servesQueues = false;
        group.create("quiet", Kind.SIMPLE);
        send(new QueueId("quiet", 1), 5);
        group.expire(List.of(group.master()));
        createAndSend(Kind.SIMPLE, FIRST, 30);
        send(SECOND, 2);
        group.followUnchecked(slave, EnumSet.allOf(QueueMutant.class));
        group.delete("t");
        createAndSend(Kind.SIMPLE, FIRST, 20);
        slave.awaitAllOf(group.master());
        slave.host().copyOf(group.master().host());
        group.stop(slave);

        group.join(slave, false);

        group.switchOver(slave);
        send(new QueueId("quiet", 1), 1);
        group.check();
    }

    @Test
    void aQueueOfTheWrongTypeIsRebuiltWithoutAMaster() throws Exception {
        begin(Set.of());
        createAndSend(Kind.BATCH, FIRST, 10);
        group.followUnchecked(slave, EnumSet.allOf(QueueMutant.class));
        StoreReplica.within("dispatched")
                .until(() ->
                        slave.store().getReputFromOffset() == slave.ranges().end());
        slave.host().copyOf(group.master().host());
        group.stop(slave);
        group.master().fallSilent();

        slave.host().mutants = Set.of();
        slave.restart(false);
        slave.lead(2, Set.of(slave.id()));

        assertEquals(CQType.BatchCQ, slave.store().getConsumeQueue("t", 0).getCQType());
        assertEquals(
                group.master().store().getMaxOffsetInQueue("t", 0),
                slave.store().getMaxOffsetInQueue("t", 0));
    }

    @Test
    void aSlaveThatCannotRebuildAQueueNamesItAndStaysOutOfTheSyncStateSet() throws Exception {
        begin(Set.of());
        createAndSend(Kind.BATCH, FIRST, 3);
        StoreReplica rocksDb = group.newReplica(new Storage(true, 16));

        group.join(rocksDb, false);

        rocksDb.awaitAllOf(group.master());
        StoreReplica.within("the cause")
                .untilAsserted(() -> assertEquals(
                        Optional.of(
                                "queue 0 of topic t is a simple queue here and a batch queue on the master; the topic's queue.type or"
                                        + " the broker's storeType differs from the master's"),
                        rocksDb.queues().problem()));
        assertFalse(group.master().mayJoin(rocksDb));
    }

    @Test
    void aSlaveThatCannotOpenACompactionLogNamesTheCause() throws Exception {
        begin(Set.of());
        createAndSend(Kind.COMPACTED, FIRST, 3);
        StoreReplica rocksDb = group.newReplica(new Storage(true, 16));

        group.join(rocksDb, false);

        if (LifecycleGroup.worksWithRocksDb(Kind.COMPACTED)) {
            group.check();
        } else {
            rocksDb.awaitAllOf(group.master());
            StoreReplica.within("the cause")
                    .until(() -> LifecycleGroup.problem(rocksDb).orElse("").contains("need storeType=default"));
        }
    }

    @Test
    void aQueueInRocksDbLosesItsOnlyMessageWithATruncation() throws Exception {
        DefaultMessageStore store = beginWithRocksDb();
        long end = store.getMaxPhyOffset();
        createAndSend(Kind.SIMPLE, FIRST, 1);
        group.check();

        StoreTruncation.cut(store, end);

        assertEquals(0, store.getMaxOffsetInQueue("t", 0));
        assertEquals(1, store.getMaxOffsetInQueue("filler", 0));
    }

    @Test
    void aQueueThatATruncationEmptiesForgetsItsMinimumOffset() throws Exception {
        begin(Set.of());
        createAndSend(Kind.SIMPLE, FIRST, 7);
        group.expire(List.of(group.master()));
        DefaultMessageStore store = group.master().store();
        assertEquals(7, store.getMinOffsetInQueue("t", 0));

        StoreTruncation.cut(store, 0);

        assertEquals(0, store.findConsumeQueue("t", 0).getMinOffsetInQueue());
    }

    @Test
    void aReadDuringItsDeletionDoesNotRestoreAQueueInRocksDb() throws Exception {
        group = new LifecycleGroup(folder, true, Set.of());
        assumeTrue(RocketMqRelease.running().has(Trait.QUEUE_ENDS_IN_CONCURRENT_MAP));
        group.begin(group.newReplica(new Storage(true, 16)));
        DefaultMessageStore store = group.master().store();
        for (int i = 0; i < 100; i++) {
            createAndSend(Kind.SIMPLE, FIRST, 1);
            group.check();
            ConsumeQueueInterface queue = store.findConsumeQueue("t", 0);

            CompletableFuture<Void> deletion = CompletableFuture.runAsync(() -> group.delete("t"));
            while (!deletion.isDone()) {
                queue.getMaxOffsetInQueue();
                // A thread that wakes up interrupts the deletion, also on one core.
                LockSupport.parkNanos(1);
            }
            deletion.join();

            assertEquals(0, store.getMaxOffsetInQueue("t", 0));
        }
    }

    @Test
    void aQueueInRocksDbDoesNotInheritTheMinimumOffsetOfADeletedOne() throws Exception {
        DefaultMessageStore store = beginWithRocksDb();
        createAndSend(Kind.SIMPLE, FIRST, 2);
        group.expire(List.of(group.master()));
        group.delete("t");
        // The last step of a read of the minimum offset that the deletion has overtaken.
        Field offsets = store.getQueueStore().getClass().getDeclaredField("rocksDBConsumeQueueOffsetTable");
        offsets.setAccessible(true);
        Method update = offsets.getType()
                .getDeclaredMethod("updateCqOffset", String.class, int.class, long.class, long.class, boolean.class);
        update.setAccessible(true);
        update.invoke(offsets.get(store.getQueueStore()), "t", 0, store.getMinPhyOffset(), 2L, false);

        createAndSend(Kind.SIMPLE, FIRST, 5);

        group.check();
    }

    @Test
    void aQueueInRocksDbThatWasReadWhileEmptyLosesAllMessagesWithATruncation() throws Exception {
        DefaultMessageStore store = beginWithRocksDb();
        long end = store.getMaxPhyOffset();
        assertEquals(0, store.getMinOffsetInQueue("t", 0));
        createAndSend(Kind.SIMPLE, FIRST, 3);
        group.check();

        StoreTruncation.cut(store, end);

        assertEquals(0, store.getMaxOffsetInQueue("t", 0));
        assertEquals(1, store.getMaxOffsetInQueue("filler", 0));
    }

    @Test
    void aCorruptQueueOfTheMasterNeitherReachesNorBlocksASlave() throws Exception {
        begin(Set.of());
        createAndSend(Kind.SIMPLE, FIRST, 3);
        group.check();
        Path file = group.master().folder().resolve("consumequeue/t/0").resolve(UtilAll.offset2FileName(0));
        try (RandomAccessFile entries = new RandomAccessFile(file.toFile(), "rw")) {
            entries.seek(2L * ConsumeQueue.CQ_STORE_UNIT_SIZE);
            entries.write(new byte[ConsumeQueue.CQ_STORE_UNIT_SIZE]);
        }

        group.join(slave, false);

        group.awaitFit();
        assertEquals(1, slave.store().getMessage("g", "t", 0, 2, 1, null).getMessageCount());
    }

    @Test
    void aRebuildThatACrashHasInterruptedIsFinishedBeforeAPromotion() throws Exception {
        followWithoutAnExpiredQueue();
        group.stop(slave);
        Path plan = leavePlanOnSlave();

        slave.restart(true);
        slave.lead(2, Set.of(slave.id()));

        assertEquals(7, slave.store().getMaxOffsetInQueue("t", 0));
        assertFalse(Files.exists(plan));
    }

    @Test
    void aQueueThatIsLostRightAfterAResumedRebuildIsRestored() throws Exception {
        followWithoutAnExpiredQueue();
        leavePlanOnSlave();
        StoreReplica.within("the slave has compared").until(slave.queues().compareNow()::getAsBoolean);
        slave.kill();
        UtilAll.deleteFile(slave.folder().resolve("consumequeue/t").toFile());

        slave.restart(true);
        slave.lead(2, Set.of(slave.id()));

        assertEquals(7, slave.store().getMaxOffsetInQueue("t", 0));
    }

    private void followWithoutAnExpiredQueue() throws Exception {
        begin(Set.of());
        createAndSend(Kind.SIMPLE, FIRST, 7);
        group.expire(List.of(group.master()));
        group.followUnchecked(slave, Set.of(QueueMutant.NO_COMPARISON));
    }

    /** As an interrupted rebuild does. The bytes are those of format 1: queue 0 of t ends at 7, and all its messages have expired. */
    private Path leavePlanOnSlave() throws IOException {
        Path plan = slave.folder().resolve("queueRebuild");
        String expiredAt7 = "0000000000000007" + "ffffffffffffffff";
        FileSync.replace(
                plan,
                HexFormat.of()
                        .parseHex("00000001" + "0000000000000000" + "00000001" + "000174" + "00000000" + "00"
                                + expiredAt7.repeat(2) + "00"));
        return plan;
    }

    @Test
    void aDeletedTopicDoesNotReturnAfterAMasterWithoutSlavesHasStoppedGracefully() throws Exception {
        begin(Set.of());
        createAndSend(Kind.SIMPLE, FIRST, 3);
        group.delete("t");

        group.restartAll(group.master());
    }

    @Test
    void aReadBeforeItsTopicExistsDoesNotDecideTheTypeOfAQueue() throws Exception {
        begin(Set.of());
        group.join(slave, false);
        group.master().store().findConsumeQueue("t", 0);
        slave.store().findConsumeQueue("t", 0);

        createAndSend(Kind.BATCH, FIRST, 3);
        group.check();
        send(FIRST, 3);

        group.check();
    }

    @Test
    void aConfirmedDeletionCoversAQueueThatNoResponseHasNamed() throws Exception {
        begin(Set.of());
        group.join(slave, false);
        group.check();
        postponeScans(slave.store());
        group.check();
        group.awaitFit();

        group.master().fallSilent();
        createAndSend(Kind.SIMPLE, FIRST, 3);
        StoreReplica.within("dispatched").until(() -> slave.store().getMaxOffsetInQueue("t", 0) == 3);
        group.delete("t");
        group.master().host().silent = false;
        group.confirmDeletions();

        group.failOver(slave, Optional.empty());
    }

    /** Makes each scan as slow as with very many queues, so that the next optional one is seconds away. */
    private static void postponeScans(DefaultMessageStore store) {
        ConsumeQueueInterface slow =
                new ConsumeQueue("slow", 0, store.getMessageStoreConfig().getStorePathRootDir(), 20, store) {
                    @Override
                    public long getMaxOffsetInQueue() {
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                        return 0;
                    }
                };
        store.getConsumeQueueTable().put("slow", new ConcurrentHashMap<>(Map.of(0, slow)));
    }

    @Test
    void aResponseThatIsOlderThanTheSlavesLogCausesNoRebuild() throws Exception {
        begin(Set.of());
        group.join(slave, false);
        group.check();
        AtomicInteger calls = new AtomicInteger();

        slave.host().afterCall = () -> {
            if (calls.incrementAndGet() == 1) {
                group.master().fallSilent();
                group.expire(List.of(slave));
            }
        };

        StoreReplica.within("the next round").until(() -> calls.get() > 1);
        group.failOver(slave, Optional.empty());
    }

    private void begin(Set<QueueMutant> mutants) throws Exception {
        group = new LifecycleGroup(Files.createTempDirectory(folder, "group"), false, mutants);
        group.begin(group.newReplica(Storage.FILES));
        slave = group.newReplica(Storage.FILES);
    }

    private DefaultMessageStore beginWithRocksDb() throws Exception {
        group = new LifecycleGroup(folder, true, Set.of());
        group.begin(group.newReplica(new Storage(true, 16)));
        return group.master().store();
    }

    private void createAndSend(Kind kind, QueueId queue, int messages) {
        group.create(queue.topic(), kind);
        send(queue, messages);
    }

    private void send(QueueId queue, int messages) {
        for (int i = 0; i < messages; i++) {
            group.send(queue, 1 + i);
        }
    }
}
