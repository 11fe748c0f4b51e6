package io.mqcontroller.agent.services.timer;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreTruncation;
import io.mqcontroller.agent.services.BrokerScenario;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Sets the clock and the limits of a real timer. The right time is a day ahead of the machine's, which RocketMQ's own code reads. */
@NullMarked
@Tag("stores")
@Execution(ExecutionMode.SAME_THREAD)
class TimerDeliveryTest extends BrokerScenario {
    private static final long HOUR_MS = 3_600_000;
    private static final long RIGHT_MS = 24 * HOUR_MS;

    private final List<String> drops = new CopyOnWriteArrayList<>();
    private final AtomicLong offsetMs = new AtomicLong(RIGHT_MS);
    private TimerMessageStore timer;
    private TimerScheduler scheduler;

    @BeforeEach
    void startTimer() throws IOException {
        store.getMessageStoreConfig().setTimerFlushIntervalMs(60_000);
        timer = new TimerMessageStore(
                store,
                store.getMessageStoreConfig(),
                new TimerCheckpoint(folder.resolve("timercheck").toString()),
                new TimerMetrics(folder.resolve("timermetrics").toString()),
                null);
        timer.getTimerCheckpoint().setLastReadTimeMs(now() / 1_000 * 1_000);
        TimerScheduler.prepare(timer);
        assertTrue(timer.load());
        scheduler = TimerScheduler.addTo(timer, bytes -> {}, drops::add, this::now);
        timer.start();
    }

    @AfterEach
    void stopTimer() {
        timer.shutdown();
    }

    @Test
    void aSlavesClockThatWasAheadDeliversNothingEarly() {
        offsetMs.addAndGet(8 * HOUR_MS);
        send("pending", HOUR_MS / 2 - 8 * HOUR_MS, Map.of());
        follow(1, timer.getCurrReadTimeMs());
        offsetMs.set(RIGHT_MS);

        scheduler.lead();

        assertDelivered();
    }

    @Test
    void aMastersClockThatWasAheadDeliversNothingEarlyAndNothingTwice() {
        scheduler.lead();
        send("by the wrong clock", HOUR_MS / 2, Map.of());
        awaitScheduled();
        offsetMs.addAndGet(HOUR_MS);
        assertDelivered("by the wrong clock");

        offsetMs.set(RIGHT_MS);
        send("after the correction", HOUR_MS / 2, Map.of());
        assertDelivered("by the wrong clock");

        offsetMs.addAndGet(HOUR_MS);
        assertDelivered("by the wrong clock", "after the correction");
    }

    /** As a released version leaves it. */
    @Test
    void aPromotionRepairsAReadTimeInTheFuture() {
        send("delivered by the last master", HOUR_MS / 2, Map.of());
        follow(1, now() / 1_000 * 1_000 + 8 * HOUR_MS);

        scheduler.lead();
        send("new", HOUR_MS / 2, Map.of());
        assertDelivered();

        offsetMs.addAndGet(HOUR_MS);
        assertDelivered("new");
    }

    @Test
    void aSlaveRepeatsNothingAfterAMasterWhoseClockWasBehind() {
        long readMs = now() / 1_000 * 1_000;
        send("delivered by the last master", -HOUR_MS / 2, Map.of());
        follow(1, readMs);
        send("pending", -HOUR_MS / 2, Map.of());
        follow(2, readMs - HOUR_MS);

        scheduler.lead();

        assertDelivered("pending");
    }

    @Test
    void aTruncatedDeliveryIsRepeated() {
        long readMs = now() / 1_000 * 1_000;
        send("delivery truncated", -HOUR_MS / 2, Map.of());
        long end = store.getMaxPhyOffset();
        append("other", Map.of());
        follow(1, readMs - HOUR_MS);
        send("truncated", HOUR_MS, Map.of());
        follow(2, readMs);

        follow(1, readMs - HOUR_MS);
        StoreTruncation.cut(store, end);
        scheduler.onTruncation();
        store.recoverTopicQueueTable();
        scheduler.lead();

        assertDelivered("delivery truncated");
    }

    @Test
    void aDelayThatAFastClockHasDatedEndsOnTime() {
        offsetMs.addAndGet(HOUR_MS);
        scheduler.lead();
        assertDelivered();
        stopDequeue(true);
        sendByWrongClock("relative", Map.of("TIMER_DELAY_SEC", "2"));
        sendByWrongClock("absolute", Map.of());
        awaitScheduled();

        offsetMs.set(RIGHT_MS);
        within("the timer has moved back").until(() -> timer.getCurrReadTimeMs() <= now());
        stopDequeue(false);
        within("its delay has passed").until(() -> delivered().contains("relative"));
        assertDelivered("relative");

        offsetMs.addAndGet(2 * HOUR_MS);
        assertDelivered("relative", "absolute");
    }

    @Test
    void aSuccessorDeliversWhatAFastClockHasDated() {
        offsetMs.addAndGet(HOUR_MS);
        long storedMs = now();
        offsetMs.set(RIGHT_MS);
        put("relative", storedMs + 2_000, Map.of("TIMER_DELAY_MS", "2000"), storedMs);
        follow(1, timer.getCurrReadTimeMs());

        scheduler.lead();

        within("its delay has passed").until(() -> delivered().contains("relative"));
    }

    @Test
    void aMessageAboveThisReplicasLimitIsScheduledAndDelivered() throws IOException {
        String large = "x".repeat(3_000);
        send(large, HOUR_MS / 2, Map.of());
        follow(1, timer.getCurrReadTimeMs());
        send(large, HOUR_MS / 2, Map.of());
        stopTimer();
        // Sizes the buffers.
        int limit = store.getMessageStoreConfig().getMaxMessageSize();
        store.getMessageStoreConfig().setMaxMessageSize(100);
        startTimer();
        store.getMessageStoreConfig().setMaxMessageSize(limit);

        scheduler.lead();

        offsetMs.addAndGet(HOUR_MS);
        assertDelivered(large, large);
    }

    @Test
    void aMalformedMessageIsReportedAndBlocksNoOther() {
        scheduler.lead();
        assertDelivered();

        append(TimerMessageStore.TIMER_TOPIC, Map.of());
        send("no queue", 0, Map.of("REAL_QID", "x"));
        send("valid", 0, Map.of());

        assertDelivered("valid");
        assertEquals(2, drops.size(), drops::toString);
    }

    @Test
    void aMessageWhoseFileWasDeletedIsReported() {
        scheduler.lead();
        send("deleted", HOUR_MS / 2, Map.of());
        awaitScheduled();
        while (store.getMaxPhyOffset() <= store.getMessageStoreConfig().getMappedFileSizeCommitLog()) {
            append("other", Map.of("filler", "x".repeat(2_000)));
        }
        awaitDispatch();
        // RocketMQ skips a file that another thread holds.
        within("the first file is deleted").until(() -> {
            store.getCommitLog().deleteExpiredFile(0, 0, Long.MAX_VALUE, true, 1);
            return store.getMinPhyOffset() > 0;
        });

        offsetMs.addAndGet(HOUR_MS);

        assertDelivered();
        assertEquals(List.of("the file of the timed message at offset 0 was deleted"), drops);
    }

    /** The key has no setter. */
    private void stopDequeue(boolean stop) {
        try {
            Field key = MessageStoreConfig.class.getDeclaredField("timerStopDequeue");
            key.setAccessible(true);
            key.set(store.getMessageStoreConfig(), stop);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.toString(), e);
        }
    }

    private long now() {
        return System.currentTimeMillis() + offsetMs.get();
    }

    private void send(String body, long delayMs, Map<String, String> properties) {
        put(body, now() + delayMs, properties, 0);
    }

    private void sendByWrongClock(String body, Map<String, String> properties) {
        put(body, timer.getCurrReadTimeMs() + 4_000, properties, timer.getCurrReadTimeMs());
    }

    /** @param storedMs 0: the machine's time */
    private void put(String body, long dueMs, Map<String, String> more, long storedMs) {
        Map<String, String> properties = new HashMap<>(
                Map.of("TIMER_OUT_MS", Long.toString(dueMs / 1_000 * 1_000), "REAL_TOPIC", "t", "REAL_QID", "0"));
        properties.putAll(more);
        MessageExtBrokerInner message = StoreReplica.message(body, properties);
        message.setTopic(TimerMessageStore.TIMER_TOPIC);
        // In this mode the store keeps a message's store time and queue offset.
        store.getMessageStoreConfig().setDuplicationEnable(storedMs > 0);
        message.setStoreTimestamp(storedMs);
        message.setQueueOffset(new TimerQueue(store).end());
        assertTrue(store.putMessage(message).isOk());
        store.getMessageStoreConfig().setDuplicationEnable(false);
        awaitDispatch();
    }

    private void follow(long queueOffset, long readMs) {
        within("the timer is at " + queueOffset).until(() -> {
            timer.getTimerCheckpoint().setLastReadTimeMs(readMs);
            timer.syncLastReadTimeMs();
            timer.getTimerCheckpoint().setMasterTimerQueueOffset(queueOffset);
            return timer.getCommitQueueOffset() == queueOffset;
        });
    }

    private void awaitScheduled() {
        awaitDispatch();
        within("all is scheduled").until(() -> timer.getCommitQueueOffset() == new TimerQueue(store).end());
    }

    /** Compares when the timer has read all that is due now. */
    private void assertDelivered(String... bodies) {
        within("it delivers").until(timer::isShouldRunningDequeue);
        awaitScheduled();
        long nowMs = now();
        within("the timer has reached the clock")
                .until(() -> timer.getCommitReadTimeMs() > nowMs && timer.getCommitReadTimeMs() <= now());
        awaitDispatch();
        assertEquals(List.of(bodies), delivered());
    }

    private List<String> delivered() {
        return LongStream.range(0, store.findConsumeQueue("t", 0).getMaxOffsetInQueue())
                .mapToObj(index -> store.lookMessageByOffset(store.getCommitLogOffsetInQueue("t", 0, index)))
                .map(message -> new String(message.getBody(), StandardCharsets.UTF_8))
                .toList();
    }
}
