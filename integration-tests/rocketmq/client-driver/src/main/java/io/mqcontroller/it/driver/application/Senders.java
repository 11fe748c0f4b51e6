package io.mqcontroller.it.driver.application;

import io.mqcontroller.it.driver.auth.Credentials;
import io.mqcontroller.it.driver.report.CommandReport;
import io.mqcontroller.it.driver.send.SendOutcome;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;

/** Sends every kind of message through one producer, and reports each outcome as the application sees it, after the retries. */
final class Senders {
    private static final int FIVE_SECONDS_LEVEL = 2;
    private static final long DELAY_MS = 5_000;
    /** Each timeout closes the shared connection. Unlimited callers would keep a slow machine in TLS handshakes forever. */
    private static final int SYNC_CALLERS = 4;
    /** Divides the send rate, and changes no timer of the clients. */
    private static final int SLOWDOWN = Integer.getInteger("it.slowdown", 1);
    /** The client repeats neither a send to a chosen queue, nor a request whose reply was lost. */
    private static final List<Kind> UNRETRIED = List.of(Kind.ORDERED, Kind.REQUEST);

    private final Target target;
    private final Map<Kind, Semaphore> idleCallers = new EnumMap<>(Kind.class);
    private final TransactionMQProducer producer;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService callers = Executors.newCachedThreadPool();

    Senders(Target target) {
        this.target = target;
        producer = new TransactionMQProducer(target.group("producer"), Credentials.hook());
        target.configure(producer);
        producer.setTransactionListener(new Transactions());
    }

    void start() throws MQClientException {
        producer.start();
        EnumSet.complementOf(EnumSet.of(Kind.REQUEST)).forEach(this::schedule);
    }

    void schedule(Kind kind) {
        AtomicLong numbers = new AtomicLong();
        Semaphore idle = idleCallers(kind);
        Runnable tick = () -> {
            if (idle.tryAcquire()) {
                callers.execute(() -> {
                    sendAndReport(kind, numbers.getAndIncrement());
                    idle.release();
                });
            }
        };
        // Tests with short timers measure no pauses, and share the cores with other clients.
        long periodMs = (Target.SHORT_TIMERS ? Math.max(500, kind.periodMs) : kind.periodMs) * SLOWDOWN;
        clock.scheduleWithFixedDelay(tick, 0, periodMs, TimeUnit.MILLISECONDS);
    }

    private static int callersOf(Kind kind) {
        return kind == Kind.SYNC || kind == Kind.REQUEST ? SYNC_CALLERS : 1;
    }

    /** Stops the kinds that the client does not retry, and returns when their sends are reported. */
    void pauseUnretried() {
        UNRETRIED.forEach(kind -> idleCallers(kind).acquireUninterruptibly(callersOf(kind)));
    }

    void resumeUnretried() {
        UNRETRIED.forEach(kind -> idleCallers(kind).release(callersOf(kind)));
    }

    private Semaphore idleCallers(Kind kind) {
        return idleCallers.computeIfAbsent(kind, _ -> new Semaphore(callersOf(kind)));
    }

    /** Returns when every send is reported. The producer keeps responding to transaction checks. */
    void stop() throws InterruptedException {
        for (ExecutorService threads : List.of(clock, callers)) {
            threads.shutdown();
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("a send has had no outcome for a minute; see the client's log");
            }
        }
    }

    private void sendAndReport(Kind kind, long number) {
        String key = kind + "-" + number;
        String topic = kind == Kind.ORDERED ? target.orderedTopic() : target.topic();
        Message message = new Message(topic, kind.name(), key, key.getBytes(StandardCharsets.UTF_8));
        long startMs = System.currentTimeMillis();
        String outcome;
        try {
            outcome = SendOutcome.of(send(kind, message, number), key);
        } catch (Exception e) {
            // Even after a rejection, an earlier attempt may have been stored.
            outcome = "unknown " + key + " -1 -1 "
                    + rootCause(e).toString().lines().findFirst().orElse("");
        }
        CommandReport.send(startMs, outcome);
    }

    private static Throwable rootCause(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : rootCause(cause);
    }

    private SendResult send(Kind kind, Message message, long number) throws Exception {
        return switch (kind) {
            case SYNC, RETRIED -> producer.send(message);
            case REQUEST -> request(message);
            case ASYNC -> sendAsynchronously(message).get();
            case ORDERED ->
                producer.send(message, (queues, sent, argument) -> queues.get((int) (number % queues.size())), number);
            case TRANSACTION, ROLLED_BACK, CHECKED -> producer.sendMessageInTransaction(message, null);
            case DELAYED -> {
                message.setDelayTimeLevel(FIVE_SECONDS_LEVEL);
                yield producer.send(message);
            }
            case TIMED -> {
                message.setDeliverTimeMs(System.currentTimeMillis() + DELAY_MS);
                yield producer.send(message);
            }
        };
    }

    /** The reply stands for the acknowledgement, which the client keeps to itself. */
    private SendResult request(Message message) throws Exception {
        producer.request(message, producer.getSendMsgTimeout());
        return new SendResult(
                SendStatus.SEND_OK, "replied", "replied", new MessageQueue(message.getTopic(), "", -1), -1);
    }

    private CompletableFuture<SendResult> sendAsynchronously(Message message) throws Exception {
        CompletableFuture<SendResult> outcome = new CompletableFuture<>();
        producer.send(message, new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                outcome.complete(result);
            }

            @Override
            public void onException(Throwable failure) {
                outcome.completeExceptionally(failure);
            }
        });
        return outcome;
    }

    /** Decides a transaction by its kind. The outcome of a {@code CHECKED} one is unknown for its first seconds. */
    private static final class Transactions implements TransactionListener {
        @Override
        public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
            return outcome(message, 0);
        }

        @Override
        public LocalTransactionState checkLocalTransaction(MessageExt message) {
            return outcome(message, System.currentTimeMillis() - message.getBornTimestamp());
        }

        private static LocalTransactionState outcome(Message message, long ageMs) {
            Kind kind = Kind.valueOf(message.getTags());
            if (kind == Kind.ROLLED_BACK) {
                return LocalTransactionState.ROLLBACK_MESSAGE;
            }
            return kind == Kind.CHECKED && ageMs < DELAY_MS
                    ? LocalTransactionState.UNKNOW
                    : LocalTransactionState.COMMIT_MESSAGE;
        }
    }
}
