package io.mqcontroller.benchmark.datapath;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.SendMessageRequestHeaderV2;

/** Keeps a number of sends in flight, and records the latency of those that end with {@code SEND_OK}. */
final class Producer implements AutoCloseable {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Client client;
    private final String address;
    private final Workload workload;
    private final String topic;
    private final byte[] body;
    private final Histogram latencyNanos = new ConcurrentHistogram(TimeUnit.HOURS.toNanos(1), 3);
    private final AtomicLong sequence = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final CountDownLatch drained;
    private volatile String lastFailure = "";
    private volatile boolean stopped;
    private long startNanos;
    private long endNanos;

    Producer(Client client, String address, Workload workload) {
        this.client = client;
        this.address = address;
        this.workload = workload;
        topic = workload.topic();
        body = new byte[workload.bodyBytes()];
        new Random(1).nextBytes(body);
        drained = new CountDownLatch(workload.inFlight());
    }

    void start() {
        startNanos = System.nanoTime();
        for (int i = 0; i < workload.inFlight(); i++) {
            next();
        }
    }

    /** Returns when no send is in flight any more. */
    void stop() throws InterruptedException {
        stopped = true;
        if (!drained.await(2L * Client.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("sends to " + address + " have neither completed nor timed out");
        }
        endNanos = System.nanoTime();
        if (failed.get() > 0) {
            Report.progress(failed + " sends to " + address + " failed, the last with " + lastFailure);
        }
    }

    void runFor(double seconds) throws InterruptedException {
        start();
        Thread.sleep(Math.round(seconds * 1_000));
        stop();
    }

    long acknowledged() {
        return latencyNanos.getTotalCount();
    }

    Map<Metric, Double> figures() {
        if (acknowledged() == 0) {
            throw new IllegalStateException(address + " has acknowledged no send: " + lastFailure);
        }
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        figures.put(Metric.THROUGHPUT, acknowledged() * 1e9 / (endNanos - startNanos));
        figures.put(Metric.P50, latencyNanos.getValueAtPercentile(50) / 1e6);
        figures.put(Metric.P99, latencyNanos.getValueAtPercentile(99) / 1e6);
        if (failed.get() > 0) {
            figures.put(Metric.FAILED, failed.doubleValue());
        }
        return figures;
    }

    /** Sends one message, and returns whether it is acknowledged in time. */
    boolean probe(long withinMs) {
        return client.call(address, request(topic, 0, System.nanoTime()))
                .handle((response, error) -> isSendOk(response))
                .completeOnTimeout(false, withinMs, TimeUnit.MILLISECONDS)
                .join();
    }

    private void next() {
        if (stopped) {
            drained.countDown();
            return;
        }
        long number = sequence.getAndIncrement();
        long nowNanos = System.nanoTime();
        long earlyNanos = startNanos + number * workload.intervalNanos() - nowNanos;
        if (earlyNanos > 0) {
            client.schedule(() -> send(number, System.nanoTime()), earlyNanos);
        } else {
            send(number, nowNanos);
        }
    }

    private void send(long number, long sinceNanos) {
        client.call(address, request(topic, number, sinceNanos)).whenComplete((response, error) -> {
            if (isSendOk(response)) {
                latencyNanos.recordValue(System.nanoTime() - sinceNanos);
                next();
            } else {
                failed.incrementAndGet();
                lastFailure =
                        error != null ? error.toString() : "code " + response.getCode() + ": " + response.getRemark();
                client.schedule(this::next, RETRY_NANOS);
            }
        });
    }

    /** A timeout of the flush or of a slave has a response code of its own. */
    private static boolean isSendOk(RemotingCommand response) {
        return response != null && response.getCode() == ResponseCode.SUCCESS;
    }

    /** Sends one message to the first queue of another topic, and tells whether it was acknowledged. */
    CompletableFuture<Boolean> sendTo(String otherTopic) {
        return client.call(address, request(otherTopic, 0, System.nanoTime()))
                .handle((response, error) -> isSendOk(response));
    }

    private RemotingCommand request(String topic, long number, long sinceNanos) {
        SendMessageRequestHeaderV2 header = new SendMessageRequestHeaderV2();
        header.setA("datapath"); // producer group
        header.setB(topic);
        header.setC("TBW102"); // default topic
        header.setD(4); // its queues
        header.setE((int) (number % workload.queues()));
        header.setF(0); // system flags
        header.setG(System.currentTimeMillis());
        header.setH(0); // application's flag
        // RocketMQ's producers set both, and the broker indexes each message by the key.
        header.setI(MessageDecoder.messageProperties2String(Map.of(
                MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX,
                MessageClientIDSetter.createUniqID(),
                MessageConst.PROPERTY_WAIT_STORE_MSG_OK,
                "true")));
        header.setJ(0); // redeliveries
        header.setK(false); // unit mode
        header.setM(false); // batch
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, header);
        request.setBody(
                workload.consumed()
                        ? ByteBuffer.wrap(body.clone()).putLong(sinceNanos).array()
                        : body);
        return request;
    }

    @Override
    public void close() {
        stopped = true;
    }
}
