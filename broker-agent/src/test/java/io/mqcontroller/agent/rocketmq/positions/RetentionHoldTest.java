package io.mqcontroller.agent.rocketmq.positions;

import static io.mqcontroller.agent.rocketmq.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.rocketmq.log.SavedRanges;
import io.mqcontroller.agent.rocketmq.replication.StoreReplica;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lowers the retention of a running store below the age of its files. The second file holds the pending message. */
@NullMarked
@Tag("stores")
class RetentionHoldTest extends BrokerScenario {
    private TimerMessageStore timer;
    private ServicePositions positions;
    private long fileBytes;

    @BeforeEach
    void open() throws Exception {
        store.getMessageStoreConfig().setTimerFlushIntervalMs(60_000);
        fileBytes = store.getMessageStoreConfig().getMappedFileSizeCommitLog();
        timer = new TimerMessageStore(
                store,
                store.getMessageStoreConfig(),
                new TimerCheckpoint(),
                new TimerMetrics(folder.resolve("timermetrics").toString()),
                null);
        assertTrue(timer.load());
        broker.setTimerMessageStore(timer);
        assertTrue(broker.getScheduleMessageService().load());
        positions = new ServicePositions(broker, store);
        positions.onLoaded();
        timer.start();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void aTimedMessageKeepsItsFileUntilItIsDelivered(long scheduled) {
        long dueMs = System.currentTimeMillis() / 1_000 * 1_000 + 3_600_000;
        timer.getTimerCheckpoint().setMasterTimerQueueOffset(scheduled);
        assertHeld(
                TimerMessageStore.TIMER_TOPIC,
                Map.of("TIMER_OUT_MS", Long.toString(dueMs), "REAL_TOPIC", "t", "REAL_QID", "0"));
        HeldFiles held = positions.retentionHold().orElseThrow();
        assertEquals("a timed message", held.cause());
        assertEquals(2 * fileBytes, held.bytes());
        if (scheduled > 0) {
            within("its time is known")
                    .until(() -> expire() > 0
                            && positions.retentionHold().orElseThrow().untilWallMs() == dueMs);
        }

        within("the file expires").until(() -> {
            timer.getTimerCheckpoint().setMasterTimerQueueOffset(1);
            timer.getTimerCheckpoint().setLastReadTimeMs(dueMs + 60_000);
            return expire() == 3 * fileBytes;
        });
    }

    @Test
    void aDelayedMessageKeepsItsFileUntilItIsDelivered() {
        assertHeld(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of());

        within("the cause is known")
                .until(() -> expire() > 0
                        && positions.retentionHold().orElseThrow().cause().equals("a message of delay level 1"));
        broker.getScheduleMessageService().getOffsetTable().put(1, 1L);
        within("the file expires").until(() -> expire() == 3 * fileBytes);
        assertEquals(Optional.empty(), positions.retentionHold());
    }

    @Test
    void aStoreWithAnExpiredFileAPendingRetryAndASavedRangeStarts() throws Exception {
        append(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of());
        fillUntil(fileBytes);
        awaitDispatch();
        new SavedRanges(store).saveRange(0, 100, Instant.now());
        age(0, 73);
        timer.shutdown();
        broker.setTimerMessageStore(null);
        replica.afterLoad(loaded -> new ServicePositions(broker, loaded).onLoaded());

        replica.restart(false);

        assertEquals(1, replica.store().getMaxOffsetInQueue(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, 0));
    }

    /** A slave gives the files that it has copied the age of its master's. */
    @Test
    void aFileThatAgesSuddenlyStaysWithoutAnUpdateOfTheHold() {
        fillUntil(fileBytes);
        append(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of());
        fillUntil(3 * fileBytes);
        IntStream.range(0, 3).forEach(file -> age(file, 73));
        assertEquals(0, clean(), "nothing is known yet");
        IntStream.range(0, 3).forEach(file -> age(file, 0));
        within("the first file is released").until(() -> expire() == 0 && positions.heldFrom() >= fileBytes);

        IntStream.range(0, 3).forEach(file -> age(file, 73));

        assertEquals(fileBytes, clean());
        assertEquals(fileBytes, clean());
    }

    private void age(int file, int hours) {
        assertTrue(store.getCommitLog()
                .getMappedFileQueue()
                .getMappedFiles()
                .get(file)
                .getFile()
                .setLastModified(System.currentTimeMillis() - TimeUnit.HOURS.toMillis(hours)));
    }

    private void assertHeld(String topic, Map<String, String> properties) {
        fillUntil(fileBytes);
        append(topic, properties);
        fillUntil(3 * fileBytes);
        awaitDispatch();
        for (int i = 0; i < 3; i++) {
            age(i, 40 - 5 * i);
        }
        store.getMessageStoreConfig().setFileReservedTime(24);

        within("a file expires").until(() -> expire() > 0);
        assertEquals(fileBytes, expire());
        Properties listed = MixAll.object2Properties(store.getMessageStoreConfig());
        assertEquals("24", listed.getProperty("fileReservedTime"));
        assertFalse(listed.containsKey("thisExpirable"));
    }

    private void fillUntil(long logPosition) {
        while (store.getMaxPhyOffset() <= logPosition) {
            assertTrue(store.putMessage(StoreReplica.message("x".repeat(2_000), Map.of()))
                    .isOk());
        }
    }

    private long expire() {
        positions.updateHold();
        return clean();
    }

    /** Runs one round of RocketMQ's deletion, and returns where the log begins. */
    private long clean() {
        MessageStoreConfig config = store.getMessageStoreConfig();
        store.getCommitLog()
                .deleteExpiredFile(
                        TimeUnit.HOURS.toMillis(config.getFileReservedTime()),
                        0,
                        0,
                        false,
                        config.getDeleteFileBatchMax());
        return store.getMinPhyOffset();
    }
}
