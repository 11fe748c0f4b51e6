package io.mqcontroller.agent.services;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreTruncation;
import io.mqcontroller.agent.services.progress.ProgressSync;
import io.mqcontroller.agent.services.timer.SyncedCheckpoint;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("stores")
class ServicePositionsTest extends BrokerScenario {
    private static final String HALF = TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC;
    private static final String OUTCOMES = TopicValidator.RMQ_SYS_TRANS_OP_HALF_TOPIC;
    private static final String REVIVAL = PopAckConstants.buildClusterReviveTopic("DefaultCluster");

    private ConsumerOffsetManager offsets;
    private ServicePositions positions;

    ServicePositionsTest() {
        super(FlushDiskType.SYNC_FLUSH);
    }

    @BeforeEach
    void open() {
        offsets = broker.getConsumerOffsetManager();
        positions = new ServicePositions(broker, store);
        replica.replicateWith(positions);
    }

    @Test
    void positionsMoveBackWithATruncationAndStayWhenTheQueuesGrowAgain() {
        writeToEachQueue(2);
        long end = store.getMaxPhyOffset();
        writeToEachQueue(3);
        haveRead(5);

        StoreTruncation.cut(store, end);
        store.recoverTopicQueueTable();
        writeToEachQueue(4);
        positions.lead();

        assertHaveRead(2);
    }

    @Test
    void aPromotionLimitsPositionsThatOutlivedTheEndOfTheLog() throws ReflectiveOperationException {
        writeToEachQueue(2);
        haveRead(5);
        PopReviveService revival = broker.getAckMessageProcessor().getPopReviveServices()[0];
        Field remembered = PopReviveService.class.getDeclaredField("reviveOffset");
        remembered.setAccessible(true);
        remembered.setLong(revival, 4);

        positions.lead();

        assertHaveRead(2);
        assertTrue(remembered.getLong(revival) < 2);
    }

    @ParameterizedTest(name = "restarted: {0}")
    @ValueSource(booleans = {false, true})
    void theFilesNoLongerCoverADeliveryWhenItIsTruncated(boolean restarted) throws IOException {
        addTimer();
        writeToEachQueue(5);
        deliverUntil(2);
        startRewind();
        long end = store.getMaxPhyOffset();
        deliverUntil(5);
        if (restarted) {
            startRewind();
        }

        positions.truncate(end, () -> assertFilesHaveRead(2));
    }

    @Test
    void positionsThatHaveMovedBackOnlyInMemoryAreSavedToo() throws IOException {
        addTimer();
        writeToEachQueue(5);
        deliverUntil(2);
        ProgressRewind rewind = startRewind();
        long end = store.getMaxPhyOffset();
        deliverUntil(5);
        rewind.update();
        haveRead(2);

        positions.truncate(end, () -> assertFilesHaveRead(2));
    }

    @Test
    void aTruncationThatNoPositionCoversSavesNothing() throws IOException {
        ProgressRewind rewind = startRewind();
        writeToEachQueue(5);
        haveRead(2);
        rewind.update();
        long end = store.getMaxPhyOffset();
        writeToEachQueue(1);
        Files.delete(folder.resolve("checkpoint-progress"));

        StoreTruncation.cut(store, end);

        assertHaveRead(2);
        assertFalse(Files.exists(Path.of(offsets.configFilePath())));
        assertFalse(Files.exists(folder.resolve("checkpoint-progress")));
    }

    @Test
    void theTruncationOfHalfAMessageRepeatsNothing() {
        startRewind();
        writeToEachQueue(5);
        haveRead(5);
        long end = store.getMaxPhyOffset();
        assertTrue(store.appendToCommitLog(end, replica.ranges().read(0, 50), 0, 50));

        StoreTruncation.cut(store, end);

        assertHaveRead(5);
    }

    private ProgressRewind startRewind() {
        return positions.startRewind(
                new SyncedCopies(StoreFiles.of(MixAll.object2Properties(store.getMessageStoreConfig()))));
    }

    private void addTimer() throws IOException {
        TimerMessageStore timer = new TimerMessageStore(
                store,
                store.getMessageStoreConfig(),
                new TimerCheckpoint(folder.resolve("timercheck").toString()),
                null,
                null);
        SyncedCheckpoint.addTo(timer, new ProgressSync(store));
        broker.setTimerMessageStore(timer);
    }

    /** A timer that was never loaded cannot be stopped. */
    @AfterEach
    void removeTimer() {
        broker.setTimerMessageStore(null);
    }

    private void deliverUntil(long count) {
        append("t", Map.of());
        haveRead(count);
        offsets.persist();
        TimerCheckpoint timer = broker.getTimerMessageStore().getTimerCheckpoint();
        timer.setLastReadTimeMs(count * 1_000);
        timer.setMasterTimerQueueOffset(count);
        timer.flush();
    }

    private void assertFilesHaveRead(long count) {
        assertTrue(offsets.load());
        assertHaveRead(count);
        TimerCheckpoint stored = assertDoesNotThrow(
                () -> new TimerCheckpoint(folder.resolve("timercheck").toString()));
        assertEquals(count * 1_000, stored.getLastReadTimeMs());
        assertEquals(count, stored.getMasterTimerQueueOffset());
    }

    private void writeToEachQueue(int count) {
        for (String topic : List.of(HALF, OUTCOMES, REVIVAL, TopicValidator.RMQ_SYS_SCHEDULE_TOPIC)) {
            for (int i = 0; i < count; i++) {
                append(topic, Map.of());
            }
        }
        awaitDispatch();
    }

    private void haveRead(long count) {
        offsets.commitOffset("test", MixAll.CID_SYS_RMQ_TRANS, HALF, 0, count);
        offsets.commitOffset("test", MixAll.CID_SYS_RMQ_TRANS, OUTCOMES, 0, count);
        offsets.commitOffset("test", PopAckConstants.REVIVE_GROUP, REVIVAL, 0, count - 1);
        broker.getScheduleMessageService().getOffsetTable().put(1, count);
        broker.getScheduleMessageService().persist();
    }

    private void assertHaveRead(long count) {
        assertEquals(count, offsets.queryOffset(MixAll.CID_SYS_RMQ_TRANS, HALF, 0));
        assertEquals(count, offsets.queryOffset(MixAll.CID_SYS_RMQ_TRANS, OUTCOMES, 0));
        assertEquals(count - 1, offsets.queryOffset(PopAckConstants.REVIVE_GROUP, REVIVAL, 0));
        assertTrue(broker.getScheduleMessageService().loadWhenSyncDelayOffset());
        assertEquals(Map.of(1, count), broker.getScheduleMessageService().getOffsetTable());
    }
}
