package io.mqcontroller.it.driver.read;

import io.mqcontroller.it.driver.report.CommandReport;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * The consumers of the command {@code later}, which say {@code DONE key} of what they have taken. One leaves it to the broker how it gets its
 * messages: it pops them where {@code defaultMessageRequestMode=POP}.
 */
public final class RetryingConsumers {
    private final DefaultMQPushConsumer pushed;
    private final DefaultMQPushConsumer popped;

    public RetryingConsumers(String nameServer, String topic) throws Exception {
        // Read when the first client is made. By default a new master, or a new topic for retries, is noticed
        // after 20 s.
        System.setProperty("rocketmq.client.rebalance.waitInterval", "2000");
        pushed = ConsumeCommand.start(() -> {
            DefaultMQPushConsumer consumer = consumer(nameServer, topic + "-pushed");
            consumer.subscribe(topic, "level || timed || asked || pushed");
            return consumer;
        });
        popped = ConsumeCommand.start(() -> {
            DefaultMQPushConsumer consumer = consumer(nameServer, topic + "-popped");
            consumer.subscribe(topic, "popped");
            consumer.setClientRebalance(false);
            consumer.setPopInvisibleTime(10_000);
            return consumer;
        });
    }

    private static DefaultMQPushConsumer consumer(String nameServer, String group) {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
        consumer.setNamesrvAddr(nameServer);
        consumer.setInstanceName("retrying");
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.setPollNameServerInterval(1_000);
        consumer.setHeartbeatBrokerInterval(2_000);
        consumer.setPersistConsumerOffsetInterval(1_000);
        consumer.setConsumeThreadMin(2);
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> take(messages.get(0)));
        return consumer;
    }

    private static ConsumeConcurrentlyStatus take(MessageExt message) {
        if (message.getTags().matches("pushed|popped") && message.getReconsumeTimes() == 0) {
            return ConsumeConcurrentlyStatus.RECONSUME_LATER;
        }
        CommandReport.line("DONE " + message.getKeys());
        return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
    }

    public void shutdown() {
        popped.shutdown();
        pushed.shutdown();
    }
}
