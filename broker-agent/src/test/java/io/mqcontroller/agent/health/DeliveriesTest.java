package io.mqcontroller.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.services.BrokerScenario;
import io.mqcontroller.proto.controller.DroppedMessages;
import io.mqcontroller.proto.controller.OverdueAges;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scans the queues of a real store whose services do not run, at times that the test chooses. */
@NullMarked
@Tag("stores")
class DeliveriesTest extends BrokerScenario {
    private static final OverdueAges NONE = ages(0, 0, 0, 0);
    private static final String DELAYED = TopicValidator.RMQ_SYS_SCHEDULE_TOPIC;
    private static final String HALVES = TransactionalMessageUtil.buildHalfTopic();
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private Deliveries deliveries;
    private String revivals;

    @BeforeEach
    void open() {
        assertTrue(broker.getScheduleMessageService().load());
        deliveries = new Deliveries(broker, Optional::empty);
        revivals =
                PopAckConstants.buildClusterReviveTopic(broker.getBrokerConfig().getBrokerClusterName());
    }

    @Test
    void idleServicesAreNeverOverdue() throws Exception {
        TimerMessageStore timer = loadTimer();
        try {
            assertEquals(NONE, agesAt(timer.getCommitReadTimeMs() + HOUR_MS));
        } finally {
            timer.shutdown();
        }
    }

    @Test
    void aTimedMessageIsOverdueInTheQueueAndInTheWheel() throws Exception {
        TimerMessageStore timer = loadTimer();
        try {
            long dueMs = timer.getCommitReadTimeMs() + HOUR_MS;
            putTimed(dueMs + HOUR_MS);
            putTimed(dueMs);
            assertEquals(NONE, agesAt(dueMs - 60_000));
            assertEquals(NONE, agesAt(dueMs));
            assertEquals(ages(40_000, 0, 0, 0), agesAt(dueMs + 40_000));

            ServiceInternals.setPosition(timer, 2);
            timer.getTimerWheel().putSlot(dueMs, 0, 0, 1, 0);
            assertEquals(ages(40_000, 0, 0, 0), agesAt(dueMs + 41_000));

            timer.getTimerCheckpoint().setLastReadTimeMs(dueMs + 1_000);
            timer.syncLastReadTimeMs();
            assertEquals(NONE, agesAt(dueMs + 41_000));
        } finally {
            timer.shutdown();
        }
    }

    @Test
    void aMasterWithoutATimerReportsWhatFallsDueAfterItsPromotion() {
        long promotedMs = System.currentTimeMillis() + HOUR_MS;
        putTimed(promotedMs - 60_000);
        putTimed(promotedMs + 60_000);
        deliveries.scan(false, promotedMs);

        assertEquals(NONE, agesAt(promotedMs + 60_000));
        assertEquals(40_000, agesAt(promotedMs + 100_000).getTimedMs());
    }

    @Test
    void aDelayedMessageIsOverdueUntilItsLevelHasPassedIt() {
        long dueMs = putDelayed().getStoreTimestamp() + 1_000;
        assertEquals(NONE, agesAt(dueMs));
        assertFalse(isProblemAt(dueMs + 29_999));
        assertEquals(ages(0, 30_000, 0, 0), agesAt(dueMs + 30_000));
        assertTrue(isProblemAt(dueMs + 30_000));

        moveLevelTo(1);
        assertEquals(NONE, agesAt(dueMs + HOUR_MS));
        assertEquals(0, dropped());
    }

    @Test
    void aSlaveReportsNoAges() {
        long laterMs = putDelayed().getStoreTimestamp() + HOUR_MS;
        assertTrue(isProblemAt(laterMs));

        deliveries.scan(false, laterMs);
        assertFalse(deliveries.sample(0, 0).hasOverdue());
    }

    @Test
    void deletedDelayedMessagesAreReportedOnceAndAreNotOverdue() {
        long storedMs = putDelayed().getStoreTimestamp();
        putDelayed();
        moveLevelTo(0);
        agesAt(storedMs);
        deleteFirstFile();

        assertEquals(NONE, agesAt(storedMs + HOUR_MS));
        store.getConsumeQueue(DELAYED, 0).correctMinOffset(store.getMinPhyOffset());
        assertEquals(NONE, agesAt(storedMs + HOUR_MS));
        assertEquals(2, dropped());
    }

    @Test
    void aLevelThatHasSkippedADeletedMessageIsReportedIfThatWasNotDue() {
        long storedMs = putDelayed().getStoreTimestamp();
        agesAt(storedMs);
        deleteFirstFile();
        store.getConsumeQueue(DELAYED, 0).correctMinOffset(store.getMinPhyOffset());
        moveLevelTo(1);

        agesAt(storedMs + 1);
        assertEquals(1, dropped());
    }

    @Test
    void aFileThatExpiresRightAfterTheDeliveryIsNoLoss() {
        long storedMs = putDelayed().getStoreTimestamp();
        agesAt(storedMs);
        moveLevelTo(1);
        deleteFirstFile();

        agesAt(storedMs + 1_000);
        assertEquals(0, dropped());
    }

    @Test
    void aGapThatASlaveHadIsReportedAfterItsPromotion() {
        long laterMs = putDelayed().getStoreTimestamp() + HOUR_MS;
        moveLevelTo(0);
        deleteFirstFile();
        store.getConsumeQueue(DELAYED, 0).correctMinOffset(store.getMinPhyOffset());
        deliveries.scan(false, laterMs);
        assertEquals(0, dropped());

        assertTrue(broker.getScheduleMessageService().correctDelayOffset());
        agesAt(laterMs);
        assertEquals(1, dropped());
    }

    @Test
    void anUnreadableDelayedMessageIsReportedWhetherOrNotItsLevelMovesOn() {
        AppendMessageResult first = putDelayed();
        putDelayed();
        AppendMessageResult last = putDelayed();
        agesAt(first.getStoreTimestamp());
        corrupt(first);
        corrupt(last);
        moveLevelTo(2);

        assertEquals(NONE, agesAt(last.getStoreTimestamp() + HOUR_MS));
        assertEquals(NONE, agesAt(last.getStoreTimestamp() + HOUR_MS));
        assertEquals(2, dropped());
    }

    @Test
    void aCheckpointIsOverdueButAnAcknowledgementIsNot() {
        long laterMs =
                put(revivals, "ack", Map.of("TAGS", PopAckConstants.ACK_TAG)).getStoreTimestamp() + HOUR_MS;
        assertEquals(NONE, agesAt(laterMs));

        long dueMs = putCheckpoint();
        assertEquals(ages(0, 0, 40_000, 0), agesAt(dueMs + 40_000));

        broker.getConsumerOffsetManager().commitOffset("test", PopAckConstants.REVIVE_GROUP, revivals, 0, 1);
        assertEquals(NONE, agesAt(laterMs));
    }

    @Test
    void aStoreTimeInTheFutureDoesNotHideAWait() {
        putDelayed();
        long earlierMs = putCheckpoint() - HOUR_MS;

        assertEquals(NONE, agesAt(earlierMs));
        assertEquals(ages(0, 39_000, 40_000, 0), agesAt(earlierMs + 40_000));
    }

    @Test
    void aDeletedCheckpointIsReported() {
        long dueMs = putCheckpoint();
        agesAt(dueMs);
        deleteFirstFile();

        assertEquals(NONE, agesAt(dueMs + HOUR_MS));
        assertEquals(1, dropped());
    }

    @Test
    void aPoppedMessageThatCannotBeReadAgainIsReported() {
        RevivalReads reads = new RevivalReads(broker, deliveries.drops());
        String name = broker.getBrokerConfig().getBrokerName();
        put("popped", "m", Map.of());
        reads.getMessageAsync("popped", 0, 0, name, false).join();
        assertEquals(0, dropped());

        deleteFirstFile();
        reads.getMessageAsync("popped", 0, 0, name, false).join();
        assertEquals(1, dropped());
    }

    @Test
    void onlyAnOpenTransactionOfAConnectedProducerIsOverdue() {
        put(HALVES, "committed", Map.of("PGROUP", "present"));
        putOutcome("0,");
        put(HALVES, "open", Map.of("PGROUP", "absent"));
        broker.getProducerManager()
                .registerProducer("present", new ClientChannelInfo(new EmbeddedChannel(), "c", LanguageCode.JAVA, 0));
        assertEquals(NONE, agesAt(System.currentTimeMillis() + HOUR_MS));

        long dueMs = put(HALVES, "open", Map.of("PGROUP", "present")).getStoreTimestamp()
                + broker.getBrokerConfig().getTransactionTimeOut()
                + broker.getBrokerConfig().getTransactionCheckInterval();
        assertEquals(NONE, agesAt(dueMs));
        assertEquals(ages(0, 0, 0, 40_000), agesAt(dueMs + 40_000));

        moveCheckTo(3);
        assertEquals(NONE, agesAt(dueMs + HOUR_MS));
    }

    @Test
    void aTransactionThatIsCheckedInPlaceIsNotOverdue() {
        broker.getProducerManager()
                .registerProducer("present", new ClientChannelInfo(new EmbeddedChannel(), "c", LanguageCode.JAVA, 0));
        put(HALVES, "open", Map.of("PGROUP", "present", "large", "x".repeat(32_700)));

        assertEquals(NONE, agesAt(System.currentTimeMillis() + HOUR_MS));
    }

    @Test
    void aDeletedTransactionIsReportedUnlessItHasAnOutcome() {
        put(HALVES, "committed", Map.of());
        put(HALVES, "open", Map.of());
        moveCheckTo(0);
        deleteFirstFile();
        putOutcome("0,");
        store.getConsumeQueue(HALVES, 0).correctMinOffset(store.getMinPhyOffset());

        agesAt(System.currentTimeMillis());
        agesAt(System.currentTimeMillis());
        assertEquals(1, dropped());
    }

    @Test
    void onlyTheMasterThatDiscardsATransactionReportsIt() {
        put(TopicValidator.RMQ_SYS_TRANS_CHECK_MAX_TIME_TOPIC, "m", Map.of("PGROUP", "earlier"));
        long nowMs = System.currentTimeMillis();
        deliveries.scan(false, nowMs);
        agesAt(nowMs);
        assertEquals(0, dropped());

        put(TopicValidator.RMQ_SYS_TRANS_CHECK_MAX_TIME_TOPIC, "m", Map.of("PGROUP", "shop"));
        agesAt(nowMs);
        assertEquals(1, dropped());
        assertTrue(deliveries.drops().recent().orElseThrow().getLast().contains("producer group shop"));
    }

    @Test
    void dropsAreReportedUntilAnHourAfterTheLast() {
        AtomicLong nowMs = new AtomicLong();
        DropCounter drops = new DropCounter(nowMs::get);
        drops.add("first");
        nowMs.addAndGet(HOUR_MS - 1);
        drops.add("second");
        nowMs.addAndGet(HOUR_MS - 1);
        assertEquals(Optional.of(2L), drops.recent().map(DroppedMessages::getCount));

        nowMs.incrementAndGet();
        assertEquals(Optional.empty(), drops.recent());
    }

    @Test
    void deletedUnconsumedMessagesAddUpForEachConsumerGroupUntilTheReportEnds() {
        AtomicLong nowMs = new AtomicLong();
        DropCounter drops = new DropCounter(nowMs::get);
        drops.addUnconsumed(Map.of("a", 5L, "b", 7L, "c", 1L), "first");
        drops.addUnconsumed(Map.of("a", 5L, "d", 2L), "again");
        drops.add("another kind");
        assertEquals(21, drops.recent().orElseThrow().getCount());
        assertEquals(
                "10 unconsumed messages of the consumer group a, 7 unconsumed messages of the consumer group b,"
                        + " 2 unconsumed messages of the consumer group d, and more of others, deleted again",
                drops.recent().orElseThrow().getUnconsumed());

        nowMs.addAndGet(HOUR_MS);
        drops.addUnconsumed(Map.of("b", 1L), "later");
        assertEquals(
                "1 unconsumed message of the consumer group b, deleted later",
                drops.recent().orElseThrow().getLast());
    }

    private OverdueAges agesAt(long wallMs) {
        deliveries.scan(true, wallMs);
        assertTrue(deliveries.sample(0, 0).hasOverdue());
        return deliveries.sample(0, 0).getOverdue();
    }

    private boolean isProblemAt(long wallMs) {
        deliveries.scan(true, wallMs);
        return deliveries.sample(0, 0).getDeliveriesOverdue();
    }

    private static OverdueAges ages(long timedMs, long delayedMs, long poppedMs, long transactionalMs) {
        return OverdueAges.newBuilder()
                .setTimedMs(timedMs)
                .setDelayedMs(delayedMs)
                .setPoppedMs(poppedMs)
                .setTransactionalMs(transactionalMs)
                .build();
    }

    private long dropped() {
        return deliveries.sample(0, 0).getDropped().getCount();
    }

    private TimerMessageStore loadTimer() throws Exception {
        TimerMessageStore timer = new TimerMessageStore(
                store,
                store.getMessageStoreConfig(),
                new TimerCheckpoint(),
                new TimerMetrics(folder.resolve("timermetrics").toString()),
                null);
        assertTrue(timer.load());
        timer.getTimerCheckpoint().setLastReadTimeMs(System.currentTimeMillis() / 1_000 * 1_000);
        timer.syncLastReadTimeMs();
        broker.setTimerMessageStore(timer);
        return timer;
    }

    private AppendMessageResult put(String topic, String body, Map<String, String> properties) {
        MessageExtBrokerInner message = StoreReplica.message(body, properties);
        message.setTopic(topic);
        AppendMessageResult stored = store.putMessage(message).getAppendMessageResult();
        awaitDispatch();
        return stored;
    }

    private void putTimed(long dueMs) {
        put(TimerMessageStore.TIMER_TOPIC, "m", Map.of("TIMER_OUT_MS", Long.toString(dueMs)));
    }

    private AppendMessageResult putDelayed() {
        return put(DELAYED, "m", Map.of("DELAY", "1"));
    }

    private long putCheckpoint() {
        return put(revivals, "ck", Map.of("TAGS", PopAckConstants.CK_TAG)).getStoreTimestamp();
    }

    private void putOutcome(String halves) {
        put(TransactionalMessageUtil.buildOpTopic(), halves, Map.of("TAGS", TransactionalMessageUtil.REMOVE_TAG));
    }

    private void moveLevelTo(long position) {
        broker.getScheduleMessageService().getOffsetTable().put(1, position);
    }

    private void moveCheckTo(long position) {
        broker.getConsumerOffsetManager()
                .commitOffset("test", TransactionalMessageUtil.buildConsumerGroup(), HALVES, 0, position);
    }

    /** Overwrites the magic code. */
    private void corrupt(AppendMessageResult message) {
        ByteBuffer file =
                store.getCommitLog().getMappedFileQueue().getFirstMappedFile().sliceByteBuffer();
        file.putInt((int) message.getWroteOffset() + Integer.BYTES, 0);
    }

    /** As {@code cleanFileForciblyEnable} does. */
    private void deleteFirstFile() {
        while (store.getMaxPhyOffset() <= store.getMessageStoreConfig().getMappedFileSizeCommitLog()) {
            assertTrue(store.putMessage(StoreReplica.message("x".repeat(2_000), Map.of()))
                    .isOk());
        }
        awaitDispatch();
        // A reader may hold the file for a moment.
        StoreReplica.within("the first file is deleted").until(() -> {
            store.getCommitLog().deleteExpiredFile(0, 0, 0, true, 1);
            return store.getCommitLog()
                            .getMappedFileQueue()
                            .getFirstMappedFile()
                            .getFileFromOffset()
                    > 0;
        });
    }
}
