package io.mqcontroller.it.driver.send;

import io.mqcontroller.it.driver.read.RetryingConsumers;
import io.mqcontroller.it.driver.report.CommandReport;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * {@code later NAMESRV TOPIC}: sends messages that the broker has to write once more, some seconds later, until a line of input comes.
 * Then it says {@code SENT}, and answers the broker's questions until its input ends. The tag is the kind:
 *
 * <ul>
 *   <li>{@code level}, {@code timed}: delayed, by a level and by a time;
 *   <li>{@code asked}: a transaction whose outcome the broker has to ask for, more than once;
 *   <li>{@code pushed}, {@code popped}: its consumer wants it again. Both consumers run here.
 * </ul>
 */
public final class LaterCommand {
    private static final List<String> KINDS = List.of("level", "timed", "asked", "pushed", "popped");
    private static final long PAUSE_MS = 300;
    private static final int FIVE_SECONDS_LEVEL = 2;
    private static final long DELAY_MS = 5_000;

    private final TransactionMQProducer producer = new TransactionMQProducer("later");
    private final AtomicLong sent = new AtomicLong();
    private final String topic;

    private LaterCommand(String nameServer, String topic) {
        this.topic = topic;
        producer.setNamesrvAddr(nameServer);
        producer.setInstanceName("later");
        producer.setPollNameServerInterval(500);
        // A broker asks only the producers that it has heard of.
        producer.setHeartbeatBrokerInterval(2_000);
        producer.setTransactionListener(new SlowTransactions());
    }

    public static void run(String[] args) throws Exception {
        RetryingConsumers consumers = new RetryingConsumers(args[0], args[1]);
        new LaterCommand(args[0], args[1]).run();
        consumers.shutdown();
    }

    private void run() throws Exception {
        producer.start();
        ScheduledExecutorService senders = Executors.newScheduledThreadPool(KINDS.size());
        KINDS.forEach(kind -> senders.scheduleWithFixedDelay(() -> send(kind), 0, PAUSE_MS, TimeUnit.MILLISECONDS));
        System.in.read();
        senders.shutdown();
        senders.awaitTermination(1, TimeUnit.MINUTES);
        CommandReport.line("SENT");
        CommandReport.awaitEndOfInput();
        producer.shutdown();
    }

    private void send(String kind) {
        String key = kind + "-" + sent.incrementAndGet();
        long startMs = System.currentTimeMillis();
        try {
            SendResult result = send(new Message(topic, kind, key, key.getBytes(StandardCharsets.UTF_8)));
            if (result.getSendStatus() == SendStatus.SEND_OK) {
                report(startMs, "ok", key, result.getMessageQueue().getBrokerName());
            } else {
                report(startMs, "unknown", key, result.getSendStatus().name());
            }
        } catch (Exception e) {
            report(startMs, "unknown", key, e.getClass().getSimpleName());
        }
    }

    private SendResult send(Message message) throws Exception {
        String kind = message.getTags();
        if (kind.equals("level")) {
            message.setDelayTimeLevel(FIVE_SECONDS_LEVEL);
        } else if (kind.equals("timed")) {
            message.setDeliverTimeMs(System.currentTimeMillis() + DELAY_MS);
        }
        return kind.equals("asked") ? producer.sendMessageInTransaction(message, null) : producer.send(message);
    }

    private static void report(long startMs, String outcome, String key, String detail) {
        CommandReport.line(
                "SEND " + startMs + " " + System.currentTimeMillis() + " " + outcome + " " + key + " -1 -1 " + detail);
    }

    /** Knows the outcome of a transaction only after some seconds. */
    private static final class SlowTransactions implements TransactionListener {
        @Override
        public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
            return LocalTransactionState.UNKNOW;
        }

        @Override
        public LocalTransactionState checkLocalTransaction(MessageExt message) {
            return System.currentTimeMillis() < message.getBornTimestamp() + DELAY_MS
                    ? LocalTransactionState.UNKNOW
                    : LocalTransactionState.COMMIT_MESSAGE;
        }
    }
}
