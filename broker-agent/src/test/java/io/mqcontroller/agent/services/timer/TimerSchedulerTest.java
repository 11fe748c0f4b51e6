package io.mqcontroller.agent.services.timer;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.metadata.offsets.TimerLookahead;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.replication.StoreTruncation;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.services.progress.ProgressSync;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the master of a real timer by setting its checkpoint. That master's clock lags, so a promotion delivers without a wait. */
@Tag("stores")
@Execution(ExecutionMode.SAME_THREAD)
class TimerSchedulerTest extends StoreScenario {
    private final long masterTimeMs = System.currentTimeMillis() / 1_000 * 1_000 - 100_000;
    private final List<String> pending = new ArrayList<>();

    private StoreReplica replica;
    private DefaultMessageStore store;
    private TimerMessageStore timer;
    private TimerScheduler scheduler;
    private volatile long clockAheadMs;

    enum Damage {
        LOG_LOST,
        WHEEL_LOST,
        CHECKPOINT_LOST,
        FIRST_FILE_LOST,
        MIDDLE_FILE_LOST,
        LAST_FILE_LOST,
        LOG_TORN
    }

    @BeforeEach
    void open() throws Exception {
        replica = new StoreReplica(folder, 1, replicas).with(config -> {
            config.setMappedFileSizeTimerLog(8 * TimerLog.UNIT_SIZE);
            config.setTimerFlushIntervalMs(60_000);
        });
        replica.restart(false);
        replica.lead(1, Set.of(1L));
        store = replica.store();
        startTimer();
    }

    @AfterEach
    void stopTimer() {
        timer.getTimerWheel().flush();
        timer.shutdown();
    }

    @Test
    void aSlaveThatFollowsTheMasterStepByStepSchedulesEachMessageOnce() {
        pending.addAll(send("a", 20, 10));
        for (long queueOffset : List.of(1L, 2L, 9L, 17L, 7L, 12L)) {
            followMasterTo(queueOffset);
        }

        assertPromotionDeliversPending();
    }

    /** The deliveries that the master's checkpoint covers lie in the part of the log that this slave lacks. */
    @Test
    void aCopyingSlaveSchedulesWhatArrivesWithoutTakingTheMastersProgress() {
        followMasterTo(0);
        TimerCheckpoint master = new TimerCheckpoint();
        master.setMasterTimerQueueOffset(1_000);
        master.setLastReadTimeMs(masterTimeMs + 50_000);
        ((TimerLookahead) timer.getEnqueueGetService()).lookAhead(Optional.of(master));

        pending.addAll(send("a", 20, 10));

        within("they are scheduled").until(() -> timer.getCommitQueueOffset() == 20);
        assertEquals(0, timer.getTimerCheckpoint().getMasterTimerQueueOffset());
        assertEquals(980, scheduler.unscheduled());
        assertPromotionDeliversPending();
    }

    @Test
    void aSlaveThatLagsAtItsPromotionDoesNotRepeatWhatTheMasterDelivered() throws IOException {
        stopTimer();
        send("a", 10, -10);
        pending.addAll(send("b", 10, 10));
        loadTimer();
        scheduler = addScheduler();
        setMasterCheckpoint(20);

        scheduler.lead();
        timer.start();

        assertPromotionDeliversPending();
    }

    @Test
    void aPromotionReadsNoBacklogAndDeliversOnlyAfterIt() throws IOException {
        stopTimer();
        pending.addAll(send("a", 600, 10));
        loadTimer();
        scheduler = addScheduler();
        setMasterCheckpoint(600);

        scheduler.lead();

        assertEquals(0, timer.getQueueOffset());
        assertFalse(timer.isShouldRunningDequeue());
        pending.addAll(send("b", 5, 10));
        timer.start();
        assertPromotionDeliversPending();
    }

    @Test
    void aTruncationUnschedulesItsMessagesAndTheirSuccessorsAreScheduled() {
        pending.addAll(send("a", 5, 10));
        long end = store.getMaxPhyOffset();
        send("b", 12, 10);
        followMasterTo(17);

        truncate(end);
        assertEquals(5, timer.getQueueOffset());
        send("c", 6, 3_600);
        pending.addAll(send("d", 20, 20));
        followMasterTo(31);

        assertPromotionDeliversPending();
    }

    @Test
    void aFormerMasterDeliversWhatReplacedItsTruncatedMessages() {
        followMasterTo(0);
        send("a", 1, 3_600);
        long end = store.getMaxPhyOffset();
        scheduler.lead();
        send("b", 12, 3_600);
        within("all is scheduled").until(() -> timer.getCommitQueueOffset() == 13);

        scheduler.follow();
        truncate(end);
        pending.addAll(send("c", 20, 10));
        followMasterTo(21);

        assertPromotionDeliversPending();
        assertEquals(1, timer.getAllCongestNum());
    }

    @ParameterizedTest
    @EnumSource
    void damagedFilesAreRebuiltAtStartup(Damage damage) throws IOException {
        pending.addAll(send("a", 20, 10));
        followMasterTo(20);
        stopTimer();

        switch (damage) {
            case LOG_LOST -> delete("timerlog");
            case WHEEL_LOST -> delete("timerwheel");
            case CHECKPOINT_LOST -> delete("timercheck");
            case FIRST_FILE_LOST -> delete(logFile(0));
            case MIDDLE_FILE_LOST -> delete(logFile(1));
            case LAST_FILE_LOST -> delete(logFile(2));
            case LOG_TORN -> {
                try (RandomAccessFile file =
                        new RandomAccessFile(folder.resolve(logFile(0)).toFile(), "rw")) {
                    file.seek(2 * TimerLog.UNIT_SIZE + 20);
                    file.write(new byte[100]);
                }
            }
        }
        startTimer();

        assertPromotionDeliversPending();
    }

    @Test
    void aStoreThatWasRebuiltWithItsOldCheckpointIsHealed() throws IOException {
        pending.addAll(send("a", 10, 10));
        followMasterTo(10);
        stopTimer();
        delete("timerlog");
        delete("timerwheel");
        loadTimer();
        timer.start();
        pending.addAll(send("b", 3, 10));
        followMasterTo(13);
        assertEquals(3, timer.getAllCongestNum(), "RocketMQ alone skips the earlier messages");

        stopTimer();
        startTimer();

        assertPromotionDeliversPending();
    }

    @Test
    void entriesThatOutlivedATruncationAreReplacedAtStartup() throws IOException {
        pending.addAll(send("a", 3, 10));
        long end = store.getMaxPhyOffset();
        send("b", 5, 3_600);
        followMasterTo(8);
        stopTimer();
        replica.replicateWith(ReplicatedState.NONE);
        truncate(end);
        pending.addAll(send("c", 5, 10));

        startTimer();

        assertPromotionDeliversPending();
    }

    @Test
    void intactFilesAreKeptAtStartup() throws IOException {
        send("a", 20, 10);
        followMasterTo(20);
        stopTimer();

        loadTimer();
        addScheduler();

        assertEquals(20, timer.getQueueOffset());
        assertEquals(20, timer.getAllCongestNum());
    }

    @Test
    void aMessageBeyondTheWindowGetsItsSlotWheneverItIsScheduled() throws IOException {
        useWindowOfAMinute();
        long storedMs = sendBeyondTheWindow("a", 0);
        within("the clock has moved on").until(() -> System.currentTimeMillis() > storedMs + 2_000);

        followMasterTo(1);

        assertEquals(1, timer.getTimerWheel().getSlot(storedMs + 60_000).num);
    }

    /** The master has a later slot, as an unmodified broker may. */
    @Test
    void aPromotionRollsWhatTheMasterHasNotRolledYet() throws IOException {
        useWindowOfAMinute();
        sendBeyondTheWindow("rolled", 0);
        long storedMs = sendBeyondTheWindow("not rolled", 0);
        sendBeyondTheWindow("rolled", 1);
        followMasterTo(3);
        setMasterCheckpoint(3, storedMs + 63_000);

        scheduler.lead();

        within("the copy is scheduled").until(() -> timer.getCommitQueueOffset() > 3);
        assertEquals(
                "not rolled",
                new TimerQueue(store).read(3).orElseThrow().getMsg().getProperty("UNIQ_KEY"));
        assertEquals(4, new TimerQueue(store).end());
    }

    enum Past {
        FOLLOWED,
        REBUILT,
        RESTARTED,
        RESTARTED_MUCH_LATER,
        COPY_TRUNCATED
    }

    /** The master has scheduled with a wider window. */
    @ParameterizedTest
    @EnumSource
    void aNarrowerWindowLosesNoMessage(Past past) throws IOException {
        useWindowOfAMinute();
        long readMs = sendBeyondTheWindow("not rolled", 0) + 100_000;
        sendBeyondTheWindow("rolled", 0);
        sendBeyondTheWindow("rolled", 1);
        if (past == Past.RESTARTED_MUCH_LATER) {
            stopTimer();
            store.getMessageStoreConfig().setMappedFileSizeTimerLog(1 << 20);
            startTimer();
            send("delivered", 10_001, 0);
        }
        TimerQueue queue = new TimerQueue(store);
        long end = queue.end();
        if (past != Past.REBUILT) {
            followMasterTo(end);
        }
        followMasterTo(end, readMs);
        if (past == Past.COPY_TRUNCATED) {
            long logEnd = store.getMaxPhyOffset();
            sendBeyondTheWindow("not rolled", 1);
            followMasterTo(end + 1, readMs);
            truncate(logEnd);
        } else if (past == Past.RESTARTED || past == Past.RESTARTED_MUCH_LATER) {
            timer.getTimerLog().getMappedFileQueue().flush(0);
            within("the read time is stored").until(() -> {
                timer.getTimerCheckpoint().flush();
                return ByteBuffer.wrap(Files.readAllBytes(folder.resolve("timercheck")))
                                .getLong()
                        == readMs;
            });
            stopTimer();
            startTimer();
        }

        scheduler.lead();

        within("the copy is scheduled").until(() -> timer.getCommitQueueOffset() > end);
        assertEquals("not rolled", queue.read(end).orElseThrow().getMsg().getProperty("UNIQ_KEY"));
        assertEquals(end + 1, queue.end());
    }

    @Test
    void aMissedRollOutlastsADeliveryThatIsTruncated() throws IOException {
        useWindowOfAMinute();
        sendBeyondTheWindow("not rolled", 0);
        long dueMs = masterTimeMs + 3_600_000;
        // A message that is scheduled after a read time shows that the slave has acted on that time.
        long queueOffset = 1;
        for (long readMs : List.of(dueMs, dueMs, dueMs + 2_000, dueMs + 2_000, dueMs - 1_000)) {
            send("delivered", 1, 0);
            followMasterTo(++queueOffset, readMs);
        }

        send("overdue", 1, 0);
        long end = queueOffset + 1;

        scheduler.lead();

        within("the backlog is scheduled").until(() -> timer.getCommitQueueOffset() >= end);
        awaitDispatch();
        assertEquals(
                Optional.of("not rolled"),
                new TimerQueue(store).read(end).map(copy -> copy.getMsg().getProperty("UNIQ_KEY")));
    }

    /** A page can end after any word of an entry. */
    @ParameterizedTest
    @ValueSource(ints = {16, 28, 40})
    void aTornEntryIsDerivedAgainWithEveryField(int keptBytes) throws IOException {
        send("a", 3, 10);
        followMasterTo(3);
        List<TimerFiles.Entry> intact = new TimerFiles(timer).from(0);
        stopTimer();
        try (RandomAccessFile file =
                new RandomAccessFile(folder.resolve(logFile(0)).toFile(), "rw")) {
            file.seek(2L * TimerLog.UNIT_SIZE + keptBytes);
            file.write(new byte[TimerLog.UNIT_SIZE]);
        }

        startTimer();
        followMasterTo(3);

        assertEquals(intact, new TimerFiles(timer).from(0));
        assertEquals(3, timer.getTimerMetrics().getTimingCount("t"));
    }

    @Test
    void theMetricsAreCountedAgainAtStartup() throws IOException {
        send("delivered", 4, -10);
        send("pending", 5, 10);
        followMasterTo(9);
        stopTimer();
        timer.getTimerMetrics().getTopicPair("t").getCount().set(77);
        timer.getTimerMetrics().getTopicPair("other").getCount().set(1);
        timer.getTimerMetrics().persist();

        startTimer();

        assertEquals(5, timer.getTimerMetrics().getTimingCount("t"));
        assertEquals(0, timer.getTimerMetrics().getTimingCount("other"));
    }

    private void useWindowOfAMinute() throws IOException {
        stopTimer();
        store.getMessageStoreConfig().setTimerRollWindowSlot(60);
        startTimer();
    }

    /** Returns the second in which it was stored. */
    private long sendBeyondTheWindow(String key, int rolls) {
        Map<String, String> properties = new HashMap<>(Map.of(
                "TIMER_OUT_MS",
                Long.toString(masterTimeMs + 3_600_000),
                "UNIQ_KEY",
                key,
                "REAL_TOPIC",
                "t",
                "REAL_QID",
                "0"));
        if (rolls > 0) {
            properties.put("TIMER_ROLL_TIMES", Integer.toString(rolls));
            properties.put("TIMER_ENQUEUE_MS", Long.toString(System.currentTimeMillis() + 60_000));
        }
        MessageExtBrokerInner message = StoreReplica.message(key, properties);
        message.setTopic(TimerMessageStore.TIMER_TOPIC);
        assertTrue(store.putMessage(message).isOk());
        awaitDispatch();
        return message.getStoreTimestamp() / 1_000 * 1_000;
    }

    private TimerScheduler addScheduler() {
        return TimerScheduler.addTo(timer, bytes -> {}, drop -> {}, () -> System.currentTimeMillis() + clockAheadMs);
    }

    private void loadTimer() throws IOException {
        timer = new TimerMessageStore(
                store,
                store.getMessageStoreConfig(),
                new TimerCheckpoint(folder.resolve("timercheck").toString()),
                new TimerMetrics(folder.resolve("timermetrics").toString()),
                null);
        SyncedCheckpoint.addTo(timer, new ProgressSync(store));
        assertTrue(timer.load());
    }

    private void startTimer() throws IOException {
        loadTimer();
        scheduler = addScheduler();
        replica.replicateWith(new ReplicatedState() {
            @Override
            public void truncate(long end, Runnable truncation) {
                truncation.run();
                scheduler.onTruncation();
            }
        });
        timer.start();
    }

    /** The messages fall into three slots. */
    private List<String> send(String prefix, int count, long dueInSeconds) {
        List<String> bodies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            bodies.add(prefix + (100 + i));
            String dueMs = Long.toString(masterTimeMs + (dueInSeconds + i % 3) * 1_000);
            MessageExtBrokerInner message = StoreReplica.message(
                    bodies.get(i), Map.of("TIMER_OUT_MS", dueMs, "REAL_TOPIC", "t", "REAL_QID", "0"));
            message.setTopic(TimerMessageStore.TIMER_TOPIC);
            assertTrue(store.putMessage(message).isOk());
        }
        awaitDispatch();
        return bodies;
    }

    private void setMasterCheckpoint(long queueOffset) {
        setMasterCheckpoint(queueOffset, masterTimeMs);
    }

    /** The clock follows a read time in the future, so that a test need not wait for it. */
    private void setMasterCheckpoint(long queueOffset, long readMs) {
        clockAheadMs = Math.max(0, readMs - System.currentTimeMillis());
        timer.getTimerCheckpoint().setLastReadTimeMs(readMs);
        timer.syncLastReadTimeMs();
        timer.getTimerCheckpoint().setMasterTimerQueueOffset(queueOffset);
    }

    private void followMasterTo(long queueOffset) {
        followMasterTo(queueOffset, masterTimeMs);
    }

    private void followMasterTo(long queueOffset, long readMs) {
        within("the timer is at " + queueOffset).until(() -> {
            setMasterCheckpoint(queueOffset, readMs);
            return timer.getCommitQueueOffset() == queueOffset;
        });
    }

    private void truncate(long end) {
        StoreTruncation.cut(store, end);
        store.recoverTopicQueueTable();
    }

    private void assertPromotionDeliversPending() {
        scheduler.lead();
        long end = new TimerQueue(store).end();
        within("the timer has caught up")
                .until(() ->
                        timer.getCommitReadTimeMs() > masterTimeMs + 60_000 && timer.getCommitQueueOffset() == end);
        awaitDispatch();
        assertEquals(
                pending,
                LongStream.range(0, store.findConsumeQueue("t", 0).getMaxOffsetInQueue())
                        .mapToObj(index -> store.lookMessageByOffset(store.getCommitLogOffsetInQueue("t", 0, index)))
                        .map(message -> new String(message.getBody(), StandardCharsets.UTF_8))
                        .sorted()
                        .toList());
    }

    private void awaitDispatch() {
        within("the log is dispatched").until(() -> store.getReputFromOffset() == store.getMaxPhyOffset());
    }

    private String logFile(long index) {
        return "timerlog/"
                + UtilAll.offset2FileName(index * store.getMessageStoreConfig().getMappedFileSizeTimerLog());
    }

    private void delete(String path) {
        assertTrue(Files.exists(folder.resolve(path)), path);
        UtilAll.deleteFile(folder.resolve(path).toFile());
    }
}
