package io.mqcontroller.it.driver.application;

import io.mqcontroller.it.driver.auth.Credentials;
import io.mqcontroller.it.driver.read.ConsumeCommand;
import io.mqcontroller.it.driver.report.CommandReport;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.utils.MessageUtil;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;

/** Runs a push, a pop, a lite pull and two orderly consumers, each with its own connections, and reports what they process. */
final class Consumers {
    /** Long enough for two holders of one queue to overlap visibly. */
    private static final long ORDERLY_HANDLER_MS = 50;

    private final Target target;
    private final DefaultMQProducer replies;
    private Optional<DefaultMQPushConsumer> secondOrderly = Optional.empty();
    /** The first orderly consumer's handlers return only while this is open. */
    private volatile CountDownLatch gate = new CountDownLatch(0);

    Consumers(Target target) {
        this.target = target;
        replies = new DefaultMQProducer(target.group("replies"), Credentials.hook());
        target.configure(replies);
    }

    void start() throws Exception {
        startOrderly(1);
        joinSecondOrderly();
        startConcurrent(false);
        startConcurrent(true);
        Startup.retry(this::startLitePull);
    }

    void startReplying() throws MQClientException {
        replies.start();
    }

    void joinSecondOrderly() throws Exception {
        secondOrderly = Optional.of(startOrderly(2));
    }

    void stopSecondOrderly() {
        secondOrderly.ifPresent(DefaultMQPushConsumer::shutdown);
    }

    void hold() {
        gate = new CountDownLatch(1);
    }

    void release() {
        gate.countDown();
    }

    private DefaultMQPushConsumer pushConsumer(String role, String topic) throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(Credentials.hook());
        consumer.setConsumerGroup(target.group(role));
        target.configure(consumer);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(topic, "*");
        return consumer;
    }

    private void startConcurrent(boolean pop) throws Exception {
        ConsumeCommand.start(() -> {
            DefaultMQPushConsumer consumer = pushConsumer(pop ? "pop" : "push", target.topic());
            consumer.setClientRebalance(!pop);
            if (Target.SHORT_TIMERS) {
                consumer.setPopInvisibleTime(10_000);
            }
            consumer.registerMessageListener(
                    (MessageListenerConcurrently) (messages, context) -> process(messages.get(0), pop));
            return consumer;
        });
    }

    private ConsumeConcurrentlyStatus process(MessageExt message, boolean pop) {
        if (Kind.valueOf(message.getTags()) == Kind.RETRIED && message.getReconsumeTimes() == 0) {
            return ConsumeConcurrentlyStatus.RECONSUME_LATER;
        }
        if (pop && message.getProperty(MessageConst.PROPERTY_POP_CK) == null) {
            // The client falls back to pulls silently. That must not pass as a working pop consumer.
            CommandReport.line("NOT_POPPED " + message.getKeys());
        } else {
            CommandReport.delivery(pop ? "POP" : "PUSH", 1, System.currentTimeMillis(), message);
        }
        if (!pop && Kind.valueOf(message.getTags()) == Kind.REQUEST) {
            reply(message);
        }
        return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
    }

    private void reply(MessageExt request) {
        try {
            replies.send(MessageUtil.createReplyMessage(request, request.getBody()));
        } catch (Exception e) {
            // The requester reports a failed send.
            CommandReport.line(
                    "NOT_REPLIED " + request.getKeys() + " " + e.toString().replace('\n', ' '));
        }
    }

    private DefaultMQPushConsumer startOrderly(int instance) throws Exception {
        return ConsumeCommand.start(() -> {
            DefaultMQPushConsumer consumer = pushConsumer("orderly", target.orderedTopic());
            consumer.registerMessageListener(
                    (MessageListenerOrderly) (messages, context) -> processInOrder(messages.get(0), instance));
            return consumer;
        });
    }

    private ConsumeOrderlyStatus processInOrder(MessageExt message, int instance) {
        long startMs = System.currentTimeMillis();
        try {
            Thread.sleep(ORDERLY_HANDLER_MS);
            if (instance == 1) {
                gate.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
        }
        CommandReport.delivery("ORDERLY", instance, startMs, message);
        return ConsumeOrderlyStatus.SUCCESS;
    }

    private void startLitePull() throws MQClientException {
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer(target.group("lite-pull"), Credentials.hook());
        target.configure(consumer);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(target.topic(), "*");
        try {
            consumer.start();
        } catch (MQClientException | IllegalStateException e) {
            consumer.shutdown();
            throw e;
        }
        new Thread(() -> poll(consumer), "lite-pull").start();
    }

    private static void poll(DefaultLitePullConsumer consumer) {
        while (consumer.isRunning()) {
            consumer.poll()
                    .forEach(message -> CommandReport.delivery("LITE_PULL", 1, System.currentTimeMillis(), message));
        }
    }
}
