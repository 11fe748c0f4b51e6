package io.mqcontroller.agent.rocketmq.positions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.rocketmq.replication.StoreReplica;
import io.mqcontroller.agent.rocketmq.replication.StoreScenario;
import io.mqcontroller.agent.rocketmq.replication.StoreTruncation;
import io.mqcontroller.agent.rocketmq.tables.UnstartedBroker;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class ServicePositionsTest extends StoreScenario {
    private static final String HALF = TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC;
    private static final String OUTCOMES = TopicValidator.RMQ_SYS_TRANS_OP_HALF_TOPIC;
    private static final String REVIVAL = PopAckConstants.buildClusterReviveTopic("DefaultCluster");

    private DefaultMessageStore store;
    private BrokerController broker;
    private ConsumerOffsetManager offsets;
    private ServicePositions positions;

    @BeforeEach
    void open() throws Exception {
        StoreReplica replica = new StoreReplica(folder, 1, replicas);
        replica.restart(false);
        replica.lead(1, Set.of(1L));
        store = replica.store();
        broker = UnstartedBroker.in(folder);
        broker.setMessageStore(store);
        offsets = broker.getConsumerOffsetManager();
        positions = new ServicePositions(broker, store);
        replica.replicateWith(positions);
    }

    @AfterEach
    void stop() {
        UnstartedBroker.stop(broker);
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

    private void writeToEachQueue(int count) {
        for (String topic : List.of(HALF, OUTCOMES, REVIVAL, TopicValidator.RMQ_SYS_SCHEDULE_TOPIC)) {
            for (int i = 0; i < count; i++) {
                MessageExtBrokerInner message = StoreReplica.message("m", Map.of());
                message.setTopic(topic);
                assertTrue(store.putMessage(message).isOk());
            }
        }
        StoreReplica.within("the log is dispatched").until(() -> store.getReputFromOffset() == store.getMaxPhyOffset());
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
