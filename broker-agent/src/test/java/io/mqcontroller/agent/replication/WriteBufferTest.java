package io.mqcontroller.agent.replication;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Replicates with {@code transientStorePoolEnable}, where a master's message is readable only after RocketMQ has committed its buffer. */
@NullMarked
@Tag("stores")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WriteBufferTest extends StoreScenario {
    private static final int HOUR_MS = 3_600_000;

    private StoreReplica first;
    private StoreReplica second;

    @BeforeEach
    void replicate() throws Exception {
        first = replica(1);
        second = replica(2);
        first.lead(1, Set.of(1L));
        second.follow(first, 1);
        second.awaitAllOf(first);
    }

    private StoreReplica replica(long id) throws Exception {
        return new StoreReplica(folder.resolve(Long.toString(id)), id, replicas)
                .with(config -> {
                    config.setTransientStorePoolEnable(true);
                    config.setTransientStorePoolSize(8);
                    config.setCommitCommitLogLeastPages(0);
                    config.setSlaveTimeout(HOUR_MS);
                    config.setHaSendHeartbeatInterval(HOUR_MS);
                    config.setHaHousekeepingInterval(HOUR_MS);
                })
                .open();
    }

    /** RocketMQ commits the buffer under this monitor. */
    private static Object commitsOf(StoreReplica replica) {
        return replica.store().getCommitLog().getMappedFileQueue();
    }

    private static void requireAllAck(StoreReplica master) {
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        master.replication().setSyncStateSet(Set.of(1L, 2L));
    }

    @Test
    void aWriteIsReplicatedWhenItLeavesTheBufferAndSurvivesASwitchover() throws Exception {
        requireAllAck(first);
        CompletableFuture<PutMessageResult> write;
        synchronized (commitsOf(first)) {
            write = first.store().asyncPutMessage(StoreReplica.message("buffered", Map.of()));

            assertEquals(0, first.ranges().end());
            assertFalse(write.isDone());
            assertTrue(first.replication().awaitsBufferedWrite(), "the connection polls at its fastest");
        }
        assertEquals(PutMessageStatus.PUT_OK, write.join().getPutMessageStatus());
        first.write("x".repeat(20_000), 4);
        second.assertSameAs(first);

        second.lead(2, Set.of(2L));
        first.follow(second, 2);
        first.awaitAllOf(second);
        requireAllAck(second);
        second.write("y".repeat(20_000), 4);

        first.assertSameAs(second);
        second.awaitAllReadable();
        assertEquals(9, second.store().getMaxOffsetInQueue("t", 0));
    }

    /** RocketMQ checks every 100 ms whether all is committed. That is never so while the old master keeps sending. */
    @Test
    void aSlaveLeavesItsOldMasterBeforeItWaitsForItsCommits() throws Exception {
        StoreReplica third = replica(3);
        third.follow(first, 1);
        requireAllAck(first);
        FutureTask<Boolean> change = new FutureTask<>(() -> {
            second.follow(third, 2);
            return true;
        });
        synchronized (commitsOf(second)) {
            first.write("uncommitted on the slave", 1);
            third.awaitAllOf(first);
            third.lead(2, Set.of(3L));

            Thread.ofPlatform().start(change);

            within("the slave has left its old master")
                    .until(() -> first.replication().slaves().isEmpty());
        }
        assertTrue(change.get());
        second.awaitAllOf(third);
        second.assertSameAs(third);
    }
}
