package io.mqcontroller.it.grpcdriver;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientConfigurationBuilder;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.StaticSessionCredentialsProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.LitePushConsumer;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.Message;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;

/**
 * Runs a producer, a simple consumer and a push consumer with the client's default timeouts and retries, until standard input is
 * closed. The arguments are {@code ENDPOINTS TOPIC PAUSE_MS [NORMAL|FIFO|LITE]}, with the pause between two sends. Only a normal
 * topic gets the simple consumer. It prints:
 *
 * <pre>
 * SEND start end ok|unknown key -1 -1 detail
 * DELIVERY time time SIMPLE|PUSH|ORDERLY 1 key sequence -1
 * </pre>
 */
public final class GrpcDriver {
    private static final Duration LONG_POLL = Duration.ofSeconds(5);
    /** The shortest that a proxy allows by default. */
    private static final Duration INVISIBLE = Duration.ofSeconds(10);

    private static final int BATCH = 32;
    private static final int SEQUENCES = 4;

    private enum TopicType {
        NORMAL,
        FIFO,
        LITE
    }

    private final ClientServiceProvider clients = ClientServiceProvider.loadService();
    private final ClientConfiguration configuration;
    private final String topic;
    private final long pauseMs;
    private final TopicType type;
    private long sent;

    private GrpcDriver(String endpoints, String topic, long pauseMs, TopicType type) {
        ClientConfigurationBuilder builder =
                ClientConfiguration.newBuilder().setEndpoints(endpoints).enableSsl(Boolean.getBoolean("tls.enable"));
        String user = System.getProperty("it.user");
        if (user != null) {
            builder.setCredentialProvider(
                    new StaticSessionCredentialsProvider(user, System.getProperty("it.password")));
        }
        configuration = builder.build();
        this.topic = topic;
        this.pauseMs = pauseMs;
        this.type = type;
    }

    public static void main(String[] args) {
        // The clients' threads would keep the process alive.
        try {
            TopicType type = args.length > 3 ? TopicType.valueOf(args[3]) : TopicType.NORMAL;
            new GrpcDriver(args[0], args[1], Long.parseLong(args[2]), type).start();
            System.in.transferTo(OutputStream.nullOutputStream());
            System.exit(0);
        } catch (ClientException | IOException | RuntimeException e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private void start() throws ClientException {
        Map<String, FilterExpression> subscription = Map.of(topic, FilterExpression.SUB_ALL);
        Producer producer = clients.newProducerBuilder()
                .setClientConfiguration(configuration)
                .setTopics(topic)
                .build();
        if (type == TopicType.NORMAL) {
            SimpleConsumer simple = clients.newSimpleConsumerBuilder()
                    .setClientConfiguration(configuration)
                    .setConsumerGroup(topic + "-simple")
                    .setSubscriptionExpressions(subscription)
                    .setAwaitDuration(LONG_POLL)
                    .build();
            repeat(() -> receive(simple));
        }
        if (type == TopicType.LITE) {
            startLiteConsumer();
        } else {
            clients.newPushConsumerBuilder()
                    .setClientConfiguration(configuration)
                    .setConsumerGroup(topic + "-push")
                    .setSubscriptionExpressions(subscription)
                    .setMessageListener(this::onPush)
                    .build();
        }
        repeat(() -> send(producer));
    }

    private void startLiteConsumer() throws ClientException {
        LitePushConsumer consumer = clients.newLitePushConsumerBuilder()
                .setClientConfiguration(configuration)
                .setConsumerGroup(topic + "-push")
                .bindTopic(topic)
                .setMessageListener(this::onPush)
                .build();
        for (int number = 0; number < SEQUENCES; number++) {
            consumer.subscribeLite(sequenceOf(number));
        }
    }

    private static String sequenceOf(long number) {
        return "sequence" + number % SEQUENCES;
    }

    private ConsumeResult onPush(MessageView message) {
        report(message, type == TopicType.NORMAL ? "PUSH" : "ORDERLY");
        return ConsumeResult.SUCCESS;
    }

    private void send(Producer producer) {
        String sequence = sequenceOf(sent);
        String key = topic + "-" + sent++;
        MessageBuilder builder =
                clients.newMessageBuilder().setTopic(topic).setBody(key.getBytes(StandardCharsets.UTF_8));
        Message message = switch (type) {
            case NORMAL -> builder.build();
            case FIFO -> builder.setMessageGroup(sequence).build();
            case LITE -> builder.setLiteTopic(sequence).build();
        };
        long startMs = System.currentTimeMillis();
        String outcome;
        try {
            outcome = "ok " + key + " -1 -1 " + producer.send(message).getMessageId();
        } catch (ClientException | RuntimeException e) {
            outcome = "unknown " + key + " -1 -1 " + e.toString().replace('\n', ' ');
        }
        System.out.println("SEND " + startMs + " " + System.currentTimeMillis() + " " + outcome);
    }

    private static void receive(SimpleConsumer consumer) {
        try {
            for (MessageView message : consumer.receive(BATCH, INVISIBLE)) {
                report(message, "SIMPLE");
                consumer.ack(message);
            }
        } catch (ClientException | RuntimeException e) {
            System.out.println("ERROR " + System.currentTimeMillis() + " " + e);
        }
    }

    private static void report(MessageView message, String consumer) {
        String key = StandardCharsets.UTF_8.decode(message.getBody()).toString();
        String sequence = sequenceOf(Long.parseLong(key.substring(key.lastIndexOf('-') + 1)));
        long nowMs = System.currentTimeMillis();
        System.out.println("DELIVERY " + nowMs + " " + nowMs + " " + consumer + " 1 " + key + " " + sequence + " -1");
    }

    private void repeat(Runnable step) {
        Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(step, 0, pauseMs, TimeUnit.MILLISECONDS);
    }
}
