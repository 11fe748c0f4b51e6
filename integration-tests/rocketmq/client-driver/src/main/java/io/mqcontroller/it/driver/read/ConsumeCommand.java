package io.mqcontroller.it.driver.read;

import io.mqcontroller.it.driver.auth.Credentials;
import io.mqcontroller.it.driver.report.CommandReport;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * {@code consume NAMESRV TOPIC GROUP [POLL_MS [PUSH|ORDERLY|POP]]}: a push consumer from the first message on, that asks the name server
 * so often; each queue in order, or with the broker as the one who shares the messages out.
 */
public final class ConsumeCommand {
    private static final int TRIES = 10;

    private ConsumeCommand() {}

    public static void run(String[] args) throws Exception {
        DefaultMQPushConsumer consumer = start(() -> consumer(args));
        CommandReport.line("READY");
        CommandReport.awaitEndOfInput();
        consumer.shutdown();
    }

    /** Tries some times: a consumer does not start when the name server is slow to answer, as on a busy machine. */
    public static DefaultMQPushConsumer start(Callable<DefaultMQPushConsumer> made) throws Exception {
        for (int tries = 1; ; tries++) {
            DefaultMQPushConsumer consumer = made.call();
            try {
                consumer.start();
                return consumer;
            } catch (MQClientException | IllegalStateException e) {
                consumer.shutdown();
                if (tries == TRIES) {
                    throw e;
                }
            }
        }
    }

    public static DefaultMQPushConsumer consumer(String[] args) throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(Credentials.hook());
        consumer.setConsumerGroup(args[2]);
        consumer.setNamesrvAddr(args[0]);
        consumer.setInstanceName(args[2]);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.setPollNameServerInterval(args.length > 3 ? Integer.parseInt(args[3]) : 100);
        consumer.setConsumeThreadMin(1);
        consumer.setConsumeThreadMax(2);
        consumer.subscribe(args[1], "*");
        String kind = args.length > 4 ? args[4] : "PUSH";
        if (kind.equals("POP")) {
            // The client 4.9 lacks this setter.
            consumer.setClientRebalance(false);
        }
        if (kind.equals("ORDERLY")) {
            consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
                report(kind, messages);
                return ConsumeOrderlyStatus.SUCCESS;
            });
        } else {
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                report(kind, messages);
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
        }
        return consumer;
    }

    private static void report(String kind, List<MessageExt> messages) {
        messages.forEach(message -> CommandReport.delivery(kind, 1, System.currentTimeMillis(), message));
    }
}
