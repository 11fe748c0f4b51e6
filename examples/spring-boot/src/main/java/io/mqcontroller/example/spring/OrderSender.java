package io.mqcontroller.example.spring;

import jakarta.annotation.PreDestroy;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.stereotype.Component;

/** Sends orders at a fixed rate, and checks each result. */
@NullMarked
@Component
class OrderSender implements CommandLineRunner {
    private static final Logger LOG = LoggerFactory.getLogger(OrderSender.class);

    /** The client reports all of these causes as a missing topic. */
    private static final String NO_ROUTE = """
            Cannot fetch the route of the topic "%s" from the name servers %s. Likely causes:
            - The CA is wrong. Set -Dtls.client.trustCertPath to this cluster's ca.pem.
            - The name servers require TLS. Set the four TLS options of README.md.
            - No name server is reachable. Check NAMESRV_ADDR.
            - The topic does not exist, or its brokers are down. Create a topic with "mqadmin updateTopic".
            In ~/logs/rocketmqlogs/rocketmq_client.log, a wrong CA appears as an SSLHandshakeException.""";

    private final RocketMQTemplate template;
    private final int perSecond;
    private final ScheduledExecutorService senders;

    OrderSender(RocketMQTemplate template, @Value("${orders.per-second:1}") int perSecond) {
        this.template = template;
        this.perSecond = perSecond;
        senders = Executors.newScheduledThreadPool(perSecond);
        fetchRoute();
    }

    @Override
    public void run(String... arguments) {
        for (int i = 0; i < perSecond; i++) {
            senders.scheduleAtFixedRate(this::sendOrder, i * 1000L / perSecond, 1000, TimeUnit.MILLISECONDS);
        }
    }

    /** Makes the JVM's slow first TLS handshake, for which a starting consumer's timeout may be too short. */
    private void fetchRoute() {
        for (int attempt = 1; ; attempt++) {
            try {
                template.getProducer().fetchPublishMessageQueues("orders");
                return;
            } catch (MQClientException e) {
                // After a failed connection, the client tries the next name server.
                if (attempt == 3) {
                    String nameServers = template.getProducer().getNamesrvAddr();
                    throw new IllegalStateException(NO_ROUTE.formatted("orders", nameServers), e);
                }
            }
        }
    }

    private void sendOrder() {
        String order = "order-" + UUID.randomUUID();
        try {
            SendStatus status = template.syncSend("orders", order).getSendStatus();
            if (status != SendStatus.SEND_OK) {
                throw new IllegalStateException("not acknowledged: " + status);
            }
            LOG.info("sent {}", order);
        } catch (RuntimeException e) {
            // The order may have been stored. A real application sends it again, or fails its own caller.
            LOG.warn("failed {}: {}", order, e.toString());
        }
    }

    @PreDestroy
    void stop() {
        senders.shutdownNow();
    }
}
