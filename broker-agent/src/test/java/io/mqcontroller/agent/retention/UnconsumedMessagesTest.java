package io.mqcontroller.agent.retention;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.services.pops.PopRecords;
import io.mqcontroller.proto.controller.HeldFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets the files of a store expire while consumer groups have not read them. */
@Tag("stores")
class UnconsumedMessagesTest extends RetentionScenario {
    private static final String TOPIC = StoreReplica.message("", Map.of()).getTopic();
    private static final String SHORT = " after their retention, because the disk is short of space";

    UnconsumedMessagesTest() {
        super("enableLmq=true");
    }

    @Test
    void anExpiredFileStaysUntilTheSlowestGroupHasReadIt() {
        fillAndAge(4);
        commit("fast", TOPIC, firstIn(4));
        commit("slow", TOPIC, firstIn(2) - 1);
        assertEquals(0, clean(), "nothing is known yet");

        assertEquals(fileBytes, expire());
        assertEquals(
                HeldFiles.newBuilder()
                        .setCause("the consumer group slow, which has not consumed the topic " + TOPIC)
                        .setBytes(3 * fileBytes)
                        .build(),
                retention.heldFiles().orElseThrow());

        commit("slow", TOPIC, firstIn(2));
        assertEquals(2 * fileBytes, expire());
        commit("slow", TOPIC, firstIn(4));
        assertEquals(4 * fileBytes, expire());
        assertEquals("", heldFor());
        assertEquals(List.of(), dropped);
    }

    @Test
    void aShortDiskLosesOnlyTheFilesThatItNeedsAndEachGroupsCountIsReportedOnce() {
        fillAndAge(5);
        commit("away", TOPIC, 3);
        commit("slow", TOPIC, firstIn(1) + 1);
        commit("fast", TOPIC, firstIn(2));
        long end = firstIn(2);
        String lost = "{away=" + (end - 3) + ", slow=" + (end - firstIn(1) - 1) + "}";

        fillDiskTo(79);
        assertEquals(0, expire());
        assertFalse(retention.isLowOnSpace());
        assertTrue(retention.neededFrom() < fileBytes, "a slave without these files is no equal successor");
        fillDiskTo(84);
        assertEquals(0, expire());
        assertTrue(retention.isLowOnSpace(), "the alert fires before anything is lost");
        assertTrue(retention.neededFrom() >= 5 * fileBytes, "a slave may be the first to delete them");

        fillDiskTo(88);
        assertEquals(2 * fileBytes, expire());
        assertEquals(2 * fileBytes, expire());
        assertEquals(List.of(lost + SHORT), dropped);
    }

    @Test
    void aFullDiskLosesNoUnexpiredFile() {
        fillAndAge(3);
        age(1, 71);
        commit("away", TOPIC, 0);

        fillDiskTo(95);

        assertEquals(fileBytes, expire());
    }

    @Test
    void aWrittenRetentionDeletesUnconsumedMessagesAndReportsThemAlthoughTheirConsumerHasSkippedThem() {
        fillAndAge(2);
        commit("slow", TOPIC, 1);
        long end = firstIn(2);
        assertEquals(0, expire());

        store.getMessageStoreConfig().setFileReservedTime(72);
        store.getMessageStoreConfig().setCleanFileForciblyEnable(false);
        assertEquals(2 * fileBytes, clean());
        store.getConsumeQueue(TOPIC, 0).correctMinOffset(2 * fileBytes);
        commit("slow", TOPIC, end);
        search();

        assertEquals(List.of("{slow=" + (end - 1) + "} by fileReservedTime"), dropped);
    }

    @Test
    void aForcedDeletionIsReportedWithoutWhatWasConsumedJustBefore() {
        fillUntil(fileBytes);
        commit("slow", TOPIC, 0);
        long end = firstIn(1);
        store.getMessageStoreConfig().setCleanFileForciblyEnable(true);
        search();

        commit("slow", TOPIC, end - 2);
        assertEquals(1, store.getCommitLog().deleteExpiredFile(0, 0, Long.MAX_VALUE, true, 1));
        search();

        assertEquals(List.of("{slow=2} by cleanFileForciblyEnable"), dropped);
    }

    @Test
    void aQueueWithoutAnOffsetCountsAsUnread() {
        MessageExtBrokerInner message = StoreReplica.message("m", Map.of());
        message.setQueueId(1);
        assertTrue(store.putMessage(message).isOk());
        fillAndAge(1);
        broker.getTopicConfigManager().getTopicConfigTable().put(TOPIC, new TopicConfig(TOPIC, 2, 2));
        commit("g", TOPIC, firstIn(1));

        assertEquals(0, expire());
    }

    @Test
    void aRetryTopicBelongsToItsGroupWithoutAnOffset() {
        String retries = MixAll.getRetryTopic("g");
        broker.getTopicConfigManager().getTopicConfigTable().put(retries, new TopicConfig(retries, 1, 1));
        append(retries, Map.of());
        fillAndAge(1);
        create("g");

        assertEquals(0, expire());
        commit("g", retries, 1);
        assertEquals(fileBytes, expire());
    }

    @ParameterizedTest
    @ValueSource(strings = {"%LMQ%light", "g@broadcast"})
    void theOffsetsOfLightQueuesAndOfBroadcastsCount(String reader) {
        fillAndAge(1);
        create("g");
        broker.getConsumerOffsetManager().commitOffset("test", reader, TOPIC, 0, 0);

        assertEquals(0, expire());
    }

    @Test
    void aResetThatNoConsumerHasFetchedCounts() {
        fillAndAge(1);
        broker.getConsumerOffsetManager().assignResetOffset(TOPIC, "g", 0, 0);
        commit("g", TOPIC, firstIn(1));

        assertEquals(0, expire());
    }

    @Test
    void deletedGroupsDeletedTopicsAndTheBrokersOwnGroupsKeepNothing() {
        fillAndAge(1);
        commit("deleted", TOPIC, 0);
        commit("g", "gone", 0);
        commit(TransactionalMessageUtil.buildConsumerGroup(), TOPIC, 0);
        assertEquals(0, expire());

        broker.getSubscriptionGroupManager().getSubscriptionGroupTable().remove("deleted");

        assertEquals(fileBytes, expire());
        assertEquals(List.of(), dropped);
    }

    @Test
    void anOpenTransactionKeepsItsFile() {
        append(TransactionalMessageUtil.buildHalfTopic(), Map.of());
        fillAndAge(1);

        assertEquals(0, expire());
        assertEquals("an open transaction", heldFor());
        commit(TransactionalMessageUtil.buildConsumerGroup(), TransactionalMessageUtil.buildHalfTopic(), 1);
        assertEquals(fileBytes, expire());
    }

    @Test
    void aPoppedMessageKeepsItsFileUntilItsCheckpointIsRevived() {
        fillAndAge(3);
        String revival = PopRecords.of(broker).revivalTopic();
        long dueMs = System.currentTimeMillis() / 1_000 * 1_000 + 60_000;
        String kept = "a message that the consumer group pop has popped";
        storeCheckpoint(
                TimerMessageStore.TIMER_TOPIC,
                Map.of("TAGS", "ck", "TIMER_OUT_MS", Long.toString(dueMs), "REAL_TOPIC", revival, "REAL_QID", "0"));
        commit("pop", TOPIC, firstIn(3));

        within("the first file expires").until(() -> expire() > 0);
        assertEquals(fileBytes, expire(), "the checkpoint is not scheduled yet");
        assertEquals(kept, heldFor());

        timer.getTimerCheckpoint().setMasterTimerQueueOffset(1);
        within("it is scheduled").until(() -> timer.getCommitQueueOffset() == 1);
        assertEquals(fileBytes, expire());

        storeCheckpoint(revival, Map.of("TAGS", "ck"));
        timer.getTimerCheckpoint().setLastReadTimeMs(dueMs + 60_000);
        within("the timer has passed it")
                .until(() -> positions.pending().oldest(0).timely().logPosition() == store.getMaxPhyOffset());
        assertEquals(fileBytes, expire());

        commit(PopAckConstants.REVIVE_GROUP, revival, 0);
        within("it is revived").until(() -> expire() == 3 * fileBytes);
    }

    @Test
    void aSlaveKeepsEverythingUntilItHasTheOffsetsUnlessItsDiskIsShort() {
        master = false;
        hasOffsets = false;
        fillAndAge(3);
        assertEquals(0, expire());

        fillDiskTo(86);
        assertEquals(fileBytes, expire());

        hasOffsets = true;
        assertEquals(3 * fileBytes, expire());
    }

    @Test
    void aSlaveReportsAtItsPromotionWhatItsMasterStillHadAndNoConsumerHasRead() {
        long end = deleteOnSlave();
        commit("away", TOPIC, end - 2);
        search();
        assertEquals(List.of(), dropped);

        master = true;
        search();
        search();

        assertEquals(List.of("{away=2}" + SHORT), dropped);
    }

    @Test
    void aSlaveNeverReportsWhatItsMasterHasDeletedToo() {
        deleteOnSlave();
        masterLogBegin = OptionalLong.of(fileBytes);
        search();

        master = true;
        search();

        assertEquals(List.of(), dropped);
    }

    /** Returns the first offset that remains. */
    private long deleteOnSlave() {
        master = false;
        masterLogBegin = OptionalLong.of(0);
        fillAndAge(2);
        commit("away", TOPIC, 0);
        long end = firstIn(1);
        assertEquals(0, expire());
        fillDiskTo(86);
        assertEquals(fileBytes, expire());
        return end;
    }

    /** For the first message of the second file. */
    private void storeCheckpoint(String topic, Map<String, String> properties) {
        PopCheckPoint checkpoint = new PopCheckPoint();
        checkpoint.setTopic(TOPIC);
        checkpoint.setCId("pop");
        checkpoint.setStartOffset(firstIn(1));
        checkpoint.setNum((byte) 1);
        MessageExtBrokerInner message = StoreReplica.message("", properties);
        message.setTopic(topic);
        message.setBody(RemotingSerializable.toJson(checkpoint, false).getBytes(StandardCharsets.UTF_8));
        assertTrue(store.putMessage(message).isOk());
        awaitDispatch();
    }

    /** The offset of the first message in that file. */
    private long firstIn(int file) {
        ConsumeQueueInterface queue = store.getConsumeQueue(TOPIC, 0);
        return LongStream.range(queue.getMinOffsetInQueue(), queue.getMaxOffsetInQueue())
                .filter(offset -> queue.get(offset).getPos() >= file * fileBytes)
                .findFirst()
                .orElseThrow();
    }

    private void commit(String group, String topic, long offset) {
        create(group);
        broker.getConsumerOffsetManager().commitOffset("test", group, topic, 0, offset);
    }

    private void create(String group) {
        SubscriptionGroupConfig config = new SubscriptionGroupConfig();
        config.setGroupName(group);
        broker.getSubscriptionGroupManager().getSubscriptionGroupTable().put(group, config);
    }
}
