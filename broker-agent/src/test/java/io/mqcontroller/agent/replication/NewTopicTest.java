package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.PutMessageStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a slave has a topic by the time the topic's first message is acknowledged. Nothing else replicates topics here. */
@Tag("stores")
class NewTopicTest extends StoreScenario {
    @Test
    void aSlaveHasTheTopicOfEachAcknowledgedMessage() throws Exception {
        StoreReplica master =
                new StoreReplica(folder.resolve("1"), 1, replicas).with(config -> config.useAllInSync(true));
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas);
        master.restart(false);
        slave.restart(false);
        master.lead(1, Set.of(1L));
        master.write("before", 1);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        master.replication().setSyncStateSet(Set.of(1L, 2L));

        for (int i = 0; i < 10; i++) {
            TopicConfig topic = new TopicConfig("new" + i, 1, 1);
            master.host().topics.put(topic.getTopicName(), topic);
            boolean inTransaction = i % 2 == 1;
            MessageExtBrokerInner message = StoreReplica.message(
                    "first", inTransaction ? Map.of(MessageConst.PROPERTY_REAL_TOPIC, topic.getTopicName()) : Map.of());
            message.setTopic(inTransaction ? TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC : topic.getTopicName());

            assertEquals(
                    PutMessageStatus.PUT_OK, master.store().putMessage(message).getPutMessageStatus());
            assertEquals(topic, slave.host().topics.get(topic.getTopicName()));
        }
    }
}
