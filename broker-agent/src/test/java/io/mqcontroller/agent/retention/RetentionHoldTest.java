package io.mqcontroller.agent.retention;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.log.SavedRanges;
import io.mqcontroller.agent.services.ServicePositions;
import io.mqcontroller.agent.services.progress.Pending;
import io.mqcontroller.proto.controller.HeldFiles;
import java.lang.reflect.Field;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lowers the retention of a running store below the age of its files. The second file holds the pending message. */
@NullMarked
@Tag("stores")
class RetentionHoldTest extends RetentionScenario {
    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void aTimedMessageKeepsItsFileUntilItIsDelivered(long scheduled) {
        long dueMs = System.currentTimeMillis() / 1_000 * 1_000 + 3_600_000;
        timer.getTimerCheckpoint().setMasterTimerQueueOffset(scheduled);
        assertHeld(
                TimerMessageStore.TIMER_TOPIC,
                Map.of("TIMER_OUT_MS", Long.toString(dueMs), "REAL_TOPIC", "t", "REAL_QID", "0"));
        HeldFiles held = retention.heldFiles().orElseThrow();
        assertEquals("a timed message", held.getCause());
        assertEquals(2 * fileBytes, held.getBytes());
        if (scheduled > 0) {
            within("its time is known")
                    .until(() ->
                            expire() > 0 && retention.heldFiles().orElseThrow().getUntilWallMs() == dueMs);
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
                        && retention.heldFiles().orElseThrow().getCause().equals("a message of delay level 1"));
        broker.getScheduleMessageService().getOffsetTable().put(1, 1L);
        within("the file expires").until(() -> expire() == 3 * fileBytes);
        assertEquals(Optional.empty(), retention.heldFiles());
    }

    @Test
    void aStoreWithAnExpiredFileAPendingRetryAndASavedRangeStarts() throws Exception {
        append(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of());
        fillUntil(fileBytes);
        new SavedRanges(store).saveRange(0, 100, Instant.now());
        age(0, 73);
        timer.shutdown();
        broker.setTimerMessageStore(null);
        replica.afterLoad(loaded -> {
            ServicePositions started = new ServicePositions(broker, loaded);
            retentionOf(loaded, started);
            started.onLoaded();
        });

        replica.restart(false);

        assertEquals(1, replica.store().getMaxOffsetInQueue(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, 0));
    }

    /** A slave gives the files that it has copied the age of its master's. */
    @Test
    void aFileThatAgesSuddenlyStaysWithoutAnUpdateOfTheHold() {
        store.getMessageStoreConfig().setFileReservedTime(72);
        fillUntil(fileBytes);
        append(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of());
        fillUntil(3 * fileBytes);
        IntStream.range(0, 3).forEach(file -> age(file, 73));
        assertEquals(0, clean(), "nothing is known yet");
        IntStream.range(0, 3).forEach(file -> age(file, 0));
        within("the first file is released").until(() -> expire() == 0 && retention.neededFrom() >= fileBytes);

        IntStream.range(0, 3).forEach(file -> age(file, 73));

        assertEquals(fileBytes, clean());
        assertEquals(fileBytes, clean());
    }

    /** The clock of the slave may also be ahead by that much. */
    @Test
    void aTimedMessageThatIsDaysOverdueStaysWhileTheDiskHasRoom() {
        sendOverdueTimer();

        within("it counts as overdue").until(() -> expire() == 0 && heldFor().equals("an overdue timed message"));
        fillDiskTo(86);
        assertEquals(fileBytes, expire());
    }

    @Test
    void aMasterWhoseTimerIsStuckReportsTheDeletionOfAnOverdueMessageOnce() throws Exception {
        stopDequeue(true);
        sendOverdueTimer();
        positions.startTimer();
        within("it counts as overdue").until(() -> expire() == 0 && heldFor().equals("an overdue timed message"));
        within("the timer leads").until(timer::isShouldRunningDequeue);

        fillDiskTo(86);

        within("it is reported").until(() -> expire() > 0 && !dropped.isEmpty());
        stopDequeue(false);
        within("its slot is read").until(() -> timer.getCurrReadTimeMs() > overdueSinceMs + 10_000);
        expire();
        assertEquals(List.of("1: an overdue timed message was deleted with its commit log file"), dropped);
    }

    @Test
    void aDelayedMessageThatIsDaysOverdueStaysWhileTheDiskHasRoom() {
        append(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of());
        fillAndAge(3);
        long inFourDaysMs = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(4);

        within("only a disk with room keeps it")
                .until(() -> positions.pending().oldest(inFourDaysMs).timely().logPosition() > 0);
        assertEquals(
                new Pending(0, "an overdue message of delay level 1", 0),
                positions.pending().oldest(inFourDaysMs).overdue());
    }

    @Test
    void aMessageThatIsNotOverdueStaysAlsoOnAFullDisk() {
        append(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of());
        fillAndAge(3);

        fillDiskTo(89);

        assertEquals(0, expire());
    }

    @Test
    void aDelayedMessageWhoseFileIsGoneDoesNotKeepAFullDiskFromBeingFreed() {
        append(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of());
        fillAndAge(3);
        within("the first file is deleted").until(() -> {
            store.getCommitLog().deleteExpiredFile(0, 0, Long.MAX_VALUE, true, 1);
            return store.getMinPhyOffset() > 0;
        });

        within("it is no longer pending")
                .until(() -> positions.pending().oldest(0).timely().logPosition() > 0);
    }

    private void sendOverdueTimer() {
        append(
                TimerMessageStore.TIMER_TOPIC,
                Map.of("TIMER_OUT_MS", Long.toString(overdueSinceMs + 5_000), "REAL_TOPIC", "t", "REAL_QID", "0"));
        timer.getTimerCheckpoint().setMasterTimerQueueOffset(1);
        fillAndAge(3);
    }

    /** The key has no setter. */
    private void stopDequeue(boolean stop) throws ReflectiveOperationException {
        Field key = MessageStoreConfig.class.getDeclaredField("timerStopDequeue");
        key.setAccessible(true);
        key.set(store.getMessageStoreConfig(), stop);
    }

    private void assertHeld(String topic, Map<String, String> properties) {
        fillUntil(fileBytes);
        append(topic, properties);
        fillUntil(3 * fileBytes);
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
}
