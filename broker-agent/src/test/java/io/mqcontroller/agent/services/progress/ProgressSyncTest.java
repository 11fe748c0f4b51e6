package io.mqcontroller.agent.services.progress;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.services.BrokerScenario;
import io.mqcontroller.agent.services.SyncedServices;
import io.mqcontroller.agent.services.timer.SyncedCheckpoint;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.LongConsumer;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays a slow disk by stopping RocketMQ's flush thread. What a file contains could reach the disk at any time. */
@NullMarked
@Tag("stores")
class ProgressSyncTest extends BrokerScenario {
    private static final String HALF = TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC;
    private static final String CHECKER = MixAll.CID_SYS_RMQ_TRANS;

    ProgressSyncTest() {
        super(FlushDiskType.SYNC_FLUSH);
    }

    @BeforeEach
    void stopSyncing() {
        store.getCommitLog().getFlushManager().shutdown();
    }

    @AfterEach
    void sync() {
        store.flush();
    }

    @Test
    void theTimerStoresOnlyWhatItHadDeliveredBeforeTheSync() throws Exception {
        Path file = folder.resolve("timercheck");
        TimerMessageStore timer = new TimerMessageStore(
                store, store.getMessageStoreConfig(), new TimerCheckpoint(file.toString()), null, null);
        broker.setTimerMessageStore(timer);
        SyncedServices.addTo(broker);
        broker.setTimerMessageStore(null);

        assertFileFollowsLog(
                broker.getTimerCheckpoint()::setLastReadTimeMs,
                timer.getTimerCheckpoint()::flush,
                () -> ByteBuffer.wrap(Files.readAllBytes(file)).getLong());
    }

    @Test
    void aSlowFlushOfTheTimerDoesNotUndoALaterOne() throws Exception {
        TimerCheckpoint file = new TimerCheckpoint();
        SyncedCheckpoint checkpoint = SyncedCheckpoint.addTo(
                new TimerMessageStore(store, store.getMessageStoreConfig(), file, null, null), new ProgressSync(store));
        appendUnsynced();
        checkpoint.setLastReadTimeMs(2);
        FutureTask<?> slow = runUntilBlocked(checkpoint::flush);

        // Lets the second flush overtake the first.
        store.getMessageStoreConfig().setFlushDiskType(FlushDiskType.ASYNC_FLUSH);
        checkpoint.setLastReadTimeMs(1);
        checkpoint.flush();
        store.flush();
        slow.get();

        assertEquals(1, file.getLastReadTimeMs());
    }

    @Test
    void theDelayLevelsStoreOnlyWhatTheyHadDeliveredBeforeTheSync() throws Exception {
        ScheduleMessageService stock = broker.getScheduleMessageService();
        SyncedServices.addTo(broker);
        ScheduleMessageService delays = broker.getScheduleMessageService();

        assertFileFollowsLog(queueOffset -> delays.getOffsetTable().put(1, queueOffset), delays::persist, () -> {
            assertTrue(stock.loadWhenSyncDelayOffset());
            return stock.getOffsetTable().getOrDefault(1, 0L);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFileOfOffsetsKeepsItsFormatAndFollowsTheLog(boolean lightQueues) throws Exception {
        useBrokerWith("enableLmq=" + lightQueues);
        ConsumerOffsetManager stock = broker.getConsumerOffsetManager();
        stock.commitOffset("test", "g", "t", 0, 7);
        stock.commitOffset("test", "%LMQ%g", "%LMQ%t", 0, 8);
        SyncedServices.addTo(broker);
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        appendUnsynced();

        assertEquals(stock.encode(), offsets.encode(), "a response does not wait");
        store.flush();
        assertFileFollowsLog(
                queueOffset -> offsets.commitOffset("test", CHECKER, HALF, 0, queueOffset), offsets::persist, () -> {
                    assertTrue(stock.load());
                    return stock.queryOffset(CHECKER, HALF, 0);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"storeType=defaultRocksDB", "configManagerVersion=v2"})
    void withOffsetsInRocksDbOnlyTheCommitsOfServicesWait(String key) throws Exception {
        useBrokerWith("storeType=defaultRocksDB", key);
        assertTrue(broker.initializeMetadata());
        SyncedServices.addTo(broker);
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        for (String group : List.of(CHECKER, PopAckConstants.REVIVE_GROUP)) {
            for (long queueOffset : List.of(0L, 1L)) {
                appendUnsynced();
                offsets.commitOffset("test", "g", "t", 0, queueOffset);
                FutureTask<?> commit = runUntilBlocked(() -> offsets.commitOffset("test", group, "t", 0, queueOffset));
                assertEquals(queueOffset - 1, offsets.queryOffset(group, "t", 0));

                store.flush();
                commit.get();
                assertEquals(queueOffset, offsets.queryOffset(group, "t", 0));
            }
        }
    }

    @Test
    void nothingWaitsWithoutSyncFlush() {
        appendUnsynced();
        store.getMessageStoreConfig().setFlushDiskType(FlushDiskType.ASYNC_FLUSH);

        assertTrue(new ProgressSync(store).awaitLog());
    }

    private void useBrokerWith(String... keys) {
        UnstartedBroker.stop(broker);
        broker = UnstartedBroker.in(folder.resolve("other"), keys);
        broker.setMessageStore(store);
    }

    private void assertFileFollowsLog(LongConsumer advance, Runnable persist, Callable<Long> stored) throws Exception {
        advance.accept(1);
        persist.run();
        appendUnsynced();
        advance.accept(2);
        FutureTask<?> persisting = runUntilBlocked(persist);
        assertEquals(1, stored.call());

        advance.accept(3);
        store.flush();
        persisting.get();
        assertEquals(2, stored.call());
    }

    private static FutureTask<?> runUntilBlocked(Runnable work) {
        FutureTask<?> task = new FutureTask<>(work, true);
        Thread thread = new Thread(task);
        thread.start();
        within("it waits or has ended").until(() -> task.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        return task;
    }

    private void appendUnsynced() {
        MessageExtBrokerInner copy = StoreReplica.message("copy", Map.of());
        copy.setWaitStoreMsgOK(false);
        assertTrue(store.putMessage(copy).isOk());
    }
}
