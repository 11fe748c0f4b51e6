package io.mqcontroller.agent.queues.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a crash costs a store only the work of its last moments. */
@NullMarked
@Tag("stores")
class CrashRecoveryTest extends StoreScenario {
    private final TaggedMessages messages = new TaggedMessages();

    @Test
    void theKeyIndexContinuesNearItsEnd() throws Exception {
        StoreReplica replica = master();
        AtomicLong indexedUntil = new AtomicLong();
        replica.afterLoad(store -> indexedUntil.set(StoreInternals.index(store)
                .queryOffset("a", "none", 1, 0, Long.MAX_VALUE)
                .getIndexLastUpdatePhyoffset()));
        for (int epoch = 2; epoch <= 3; epoch++) {
            messages.send(replica, "a", 500, 1_000);
            TaggedMessages.awaitDispatch(replica);
            messages.assertFoundByKeyIn(replica);
            replica.queues().checkpoint();
            replica.kill();

            replica.restart(true);

            assertTrue(indexedUntil.get() > replica.ranges().end() - 10_000, indexedUntil::toString);
            replica.lead(epoch, Set.of(1L));
            messages.assertFoundByKeyIn(replica);
        }
    }

    /** The timer and the delay levels compare their positions with the queues right after the load. */
    @Test
    void entriesBeyondTheConfirmOffsetSurviveAKillAndALaterPowerCut() throws Exception {
        StoreReplica replica = master();
        AtomicLong loadedEntries = new AtomicLong();
        AtomicLong unconfirmedBytes = new AtomicLong();
        replica.afterLoad(store -> {
            loadedEntries.set(store.getMaxOffsetInQueue("a", 0));
            unconfirmedBytes.set(store.getMaxPhyOffset() - store.getConfirmOffset());
        });
        messages.send(replica, "a", 10, 10);
        TaggedMessages.awaitDispatch(replica);
        replica.queues().checkpoint();
        Path checkpoint = folder.resolve("checkpoint");
        byte[] tenConfirmed = Files.readAllBytes(checkpoint);
        messages.send(replica, "a", 10, 10);
        TaggedMessages.awaitDispatch(replica);
        replica.kill();
        Files.write(checkpoint, tenConfirmed);

        replica.restart(true);

        assertEquals(20, loadedEntries.get());
        assertTrue(unconfirmedBytes.get() > 0);
        replica.kill();
        Files.write(checkpoint, tenConfirmed);
        Path queue = folder.resolve("consumequeue/a/0").resolve("0".repeat(20));
        byte[] entries = Files.readAllBytes(queue);
        Arrays.fill(entries, 15 * ConsumeQueue.CQ_STORE_UNIT_SIZE, entries.length, (byte) 0);
        Files.write(queue, entries);

        replica.restart(true);

        assertEquals(20, loadedEntries.get());
        assertEquals(0, replica.queues().rebuildSteps());
        replica.lead(2, Set.of(1L));
        messages.assertConsumedFrom(replica);
    }

    @Test
    void aBatchQueueThatLacksSyncedEntriesAtItsEndNeedsNoRebuild() throws Exception {
        StoreReplica replica = master();
        TaggedMessages.createTopics(replica, List.of(TaggedMessages.BATCHES));
        messages.send(replica, TaggedMessages.BATCHES, 10, 10);
        // RocketMQ's own recovery reads only the last files of the log.
        messages.send(replica, "a", 30, StoreReplica.FILE_BYTES / 2);
        TaggedMessages.awaitDispatch(replica);
        replica.close();
        Path queue = folder.resolve("batchconsumequeue/batches/0").resolve("0".repeat(20));
        try (RandomAccessFile file = new RandomAccessFile(queue.toFile(), "rw")) {
            file.seek(5 * BatchConsumeQueue.CQ_STORE_UNIT_SIZE);
            file.write(new byte[5 * BatchConsumeQueue.CQ_STORE_UNIT_SIZE]);
        }

        replica.restart(false);

        assertEquals(0, replica.queues().rebuildSteps());
        messages.assertConsumedFrom(replica);
    }

    @Test
    void aRequestedSyncOfTheQueuesComesBeforeThePeriodEnds() throws Exception {
        StoreReplica replica = master();
        AgentStoreConfig config = (AgentStoreConfig) replica.store().getMessageStoreConfig();
        for (int round = 0; round < 2; round++) {
            messages.send(replica, "a", 1, 10);
            TaggedMessages.awaitDispatch(replica);
            long storedWallMs = replica.store().getMessageStoreTimeStamp("a", 0, round);

            config.requestQueueSync();

            StoreReplica.within("the queue is synced")
                    .until(() -> replica.store().getStoreCheckpoint().getLogicsMsgTimestamp() >= storedWallMs);
        }
    }

    private StoreReplica master() throws Exception {
        StoreReplica replica = new StoreReplica(folder, 1, replicas).with(config -> {
            config.setMaxIndexNum(10_000);
            config.setFlushConsumeQueueThoroughInterval(Integer.MAX_VALUE);
        });
        TaggedMessages.createTopics(replica, List.of("a"));
        replica.restart(false);
        replica.lead(1, Set.of(1L));
        return replica;
    }
}
