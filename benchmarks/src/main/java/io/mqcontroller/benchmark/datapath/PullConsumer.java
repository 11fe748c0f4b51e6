package io.mqcontroller.benchmark.datapath;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;

/** Long-polls each queue as a push consumer does, and records the time from the send of a message to its arrival. */
final class PullConsumer implements AutoCloseable {
    private static final int BATCH = 32;
    private static final long HOLD_MS = 10_000;

    private final Client client;
    private final String address;
    private final Workload workload;
    private final Histogram latencyNanos = new ConcurrentHistogram(TimeUnit.HOURS.toNanos(1), 3);
    private volatile Throwable failure;
    private volatile boolean stopped;

    PullConsumer(Client client, String address, Workload workload) {
        this.client = client;
        this.address = address;
        this.workload = workload;
    }

    /** Starts at the end of each queue. */
    void start() throws IOException {
        for (int queue = 0; queue < workload.queues(); queue++) {
            pull(queue, client.admin(address).queueEnd(workload.topic(), queue));
        }
    }

    long received() {
        if (failure != null) {
            throw new IllegalStateException("a pull from " + address + " failed", failure);
        }
        return latencyNanos.getTotalCount();
    }

    Map<Metric, Double> figures() {
        return Map.of(
                Metric.END_TO_END_P50, latencyNanos.getValueAtPercentile(50) / 1e6,
                Metric.END_TO_END_P99, latencyNanos.getValueAtPercentile(99) / 1e6);
    }

    private void pull(int queue, long offset) {
        PullMessageRequestHeader header = new PullMessageRequestHeader();
        header.setConsumerGroup("datapath");
        header.setTopic(workload.topic());
        header.setQueueId(queue);
        header.setQueueOffset(offset);
        header.setMaxMsgNums(BATCH);
        header.setMaxMsgBytes(256 * 1024);
        header.setSysFlag(PullSysFlag.buildSysFlag(true, true, true, false));
        header.setCommitOffset(offset);
        header.setSuspendTimeoutMillis(HOLD_MS);
        header.setSubscription("*");
        header.setSubVersion(0L);
        header.setExpressionType("TAG");
        client.call(address, RemotingCommand.createRequestCommand(RequestCode.PULL_MESSAGE, header))
                .thenAccept(response -> onResponse(queue, response))
                .exceptionally(error -> {
                    failure = error;
                    return null;
                });
    }

    private void onResponse(int queue, RemotingCommand response) {
        if (stopped) {
            return;
        }
        switch (response.getCode()) {
            case ResponseCode.SUCCESS -> {
                long now = System.nanoTime();
                for (MessageExt message : MessageDecoder.decodes(ByteBuffer.wrap(response.getBody()))) {
                    latencyNanos.recordValue(
                            now - ByteBuffer.wrap(message.getBody()).getLong());
                }
            }
            case ResponseCode.PULL_NOT_FOUND, ResponseCode.PULL_RETRY_IMMEDIATELY -> {}
            default -> throw new IllegalStateException("code " + response.getCode() + ": " + response.getRemark());
        }
        pull(queue, Long.parseLong(response.getExtFields().get("nextBeginOffset")));
    }

    @Override
    public void close() {
        stopped = true;
    }
}
