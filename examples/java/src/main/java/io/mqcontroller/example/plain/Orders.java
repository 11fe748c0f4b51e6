package io.mqcontroller.example.plain;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.jspecify.annotations.NullMarked;

/** Sends and consumes orders. The client itself reads {@code NAMESRV_ADDR} and the JVM's TLS options. */
@NullMarked
public final class Orders {
    private static final String TOPIC = "orders";

    /** The client reports all of these causes as a missing topic. */
    private static final String NO_ROUTE = """
            Cannot fetch the route of the topic "%s" from the name servers %s. Likely causes:
            - The CA is wrong. Set -Dtls.client.trustCertPath to this cluster's ca.pem.
            - The name servers require TLS. Set the four TLS options of README.md.
            - No name server is reachable. Check NAMESRV_ADDR.
            - The topic does not exist, or its brokers are down. Create a topic with "mqadmin updateTopic".
            In ~/logs/rocketmqlogs/rocketmq_client.log, a wrong CA appears as an SSLHandshakeException.""";

    private final int perSecond = Integer.getInteger("orders.per-second", 1);
    private final ScheduledExecutorService senders = Executors.newScheduledThreadPool(perSecond);
    private final DefaultMQProducer producer;
    private final DefaultMQPushConsumer consumer;

    private Orders() {
        String user = System.getenv().getOrDefault("ROCKETMQ_USER", "");
        String secret = System.getenv("ROCKETMQ_SECRET");
        RPCHook credentials = user.isEmpty() ? null : new AclClientRPCHook(new SessionCredentials(user, secret));
        producer = new DefaultMQProducer("orders-java", credentials);
        consumer = new DefaultMQPushConsumer("orders-java", credentials);
        FailoverSettings.apply(producer);
        FailoverSettings.apply(consumer);
    }

    public static void main(String[] arguments) {
        Orders orders = new Orders();
        Runtime.getRuntime().addShutdownHook(new Thread(orders::stop));
        try {
            orders.start();
        } catch (MQClientException | RuntimeException e) {
            e.printStackTrace();
            // The client's threads would keep the JVM alive.
            System.exit(1);
        }
    }

    private void start() throws MQClientException {
        producer.start();
        fetchRoute();

        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(TOPIC, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            // An order can arrive twice. A real handler skips the orders that its database already has.
            messages.forEach(message -> print("received " + new String(message.getBody(), UTF_8)));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();

        for (int i = 0; i < perSecond; i++) {
            senders.scheduleAtFixedRate(this::sendOrder, i * 1000L / perSecond, 1000, TimeUnit.MILLISECONDS);
        }
    }

    /** Makes the JVM's slow first TLS handshake, for which a starting consumer's timeout may be too short. */
    private void fetchRoute() {
        for (int attempt = 1; ; attempt++) {
            try {
                producer.fetchPublishMessageQueues(TOPIC);
                return;
            } catch (MQClientException e) {
                // After a failed connection, the client tries the next name server.
                if (attempt == 3) {
                    throw new IllegalStateException(NO_ROUTE.formatted(TOPIC, producer.getNamesrvAddr()), e);
                }
            }
        }
    }

    private void sendOrder() {
        String order = "order-" + UUID.randomUUID();
        Message message = new Message(TOPIC, order.getBytes(UTF_8));
        try {
            SendStatus status = producer.send(message).getSendStatus();
            if (status != SendStatus.SEND_OK) {
                throw new IllegalStateException("not acknowledged: " + status);
            }
            print("sent " + order);
        } catch (MQClientException | MQBrokerException | RemotingException | RuntimeException e) {
            // The order may have been stored. A real application sends it again, or fails its own caller.
            print("failed " + order + ": " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void stop() {
        senders.shutdownNow();
        producer.shutdown();
        consumer.shutdown();
    }

    private static void print(String line) {
        System.out.println(Instant.now() + " " + line);
    }
}
