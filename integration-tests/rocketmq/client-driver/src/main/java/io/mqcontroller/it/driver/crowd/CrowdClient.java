package io.mqcontroller.it.driver.crowd;

import io.mqcontroller.it.driver.report.CommandReport;
import io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumeType;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumerData;
import org.apache.rocketmq.remoting.protocol.heartbeat.HeartbeatData;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.apache.rocketmq.remoting.protocol.heartbeat.ProducerData;
import org.apache.rocketmq.remoting.protocol.heartbeat.SubscriptionData;

/** Makes the requests of one default producer or idle push consumer, with RocketMQ's timers and retries. Runs on one event loop. */
final class CrowdClient {

    private static final long SEND_PERIOD_MS = 10_000;
    private static final int CONSUMERS_PER_GROUP = 20;

    private static final long REFRESH_MS = 30_000;
    private static final long TIMEOUT_MS = 3_000;
    private static final int SEND_ATTEMPTS = 3;
    private static final long SUSPEND_MS = 15_000;
    private static final long REBALANCE_GAP_MS = 1_000;
    private static final Set<Integer> EMPTY_PULLS =
            Set.of(ResponseCode.PULL_NOT_FOUND, ResponseCode.PULL_RETRY_IMMEDIATELY);

    private final int number;
    private final String topic;
    private final String group;
    private final Supplier<Map<Long, String>> nameServer;
    private final EventLoop loop;
    private final Map<String, BrokerConnection> connections = new HashMap<>();
    private String master = "";
    private boolean rebalancing;

    CrowdClient(int number, String topic, Supplier<Map<Long, String>> nameServer, EventLoop loop) {
        this.number = number;
        this.topic = topic;
        this.nameServer = nameServer;
        this.loop = loop;
        group = isProducer() ? "crowd-producers" : "crowd-" + number / 2 / CONSUMERS_PER_GROUP;
    }

    private boolean isProducer() {
        return number % 2 == 0;
    }

    /** @param phase from 0 to 1; spreads the timers of all clients evenly */
    void start(double phase) {
        loop.execute(this::refreshRoute);
        repeat(this::refreshRoute, REFRESH_MS, phase);
        if (isProducer()) {
            repeat(() -> send(System.currentTimeMillis(), 1), SEND_PERIOD_MS, phase);
        } else {
            loop.execute(this::pull);
        }
    }

    private void repeat(Runnable task, long periodMs, double phase) {
        long delayMs = Math.floorMod(Math.round(phase * (double) periodMs) - System.currentTimeMillis(), periodMs);
        loop.scheduleAtFixedRate(task, delayMs, periodMs, TimeUnit.MILLISECONDS);
    }

    /** A producer then sends its heartbeat to the master, and a consumer to all replicas. */
    void refreshRoute() {
        Map<Long, String> route = nameServer.get();
        master = route.getOrDefault(MixAll.MASTER_ID, master);
        byte[] heartbeat = heartbeat().encode();
        for (String broker : isProducer() ? Set.of(master) : route.values()) {
            call(broker, RequestCode.HEART_BEAT, Map.of(), heartbeat, TIMEOUT_MS);
        }
    }

    private HeartbeatData heartbeat() {
        HeartbeatData heartbeat = new HeartbeatData();
        heartbeat.setClientID("crowd@" + number);
        if (isProducer()) {
            ProducerData producer = new ProducerData();
            producer.setGroupName(group);
            heartbeat.getProducerDataSet().add(producer);
            return heartbeat;
        }
        SubscriptionData subscription = new SubscriptionData(topic, SubscriptionData.SUB_ALL);
        subscription.setSubVersion(1);
        ConsumerData consumer = new ConsumerData();
        consumer.setGroupName(group);
        consumer.setConsumeType(ConsumeType.CONSUME_PASSIVELY);
        consumer.setMessageModel(MessageModel.CLUSTERING);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_LAST_OFFSET);
        consumer.getSubscriptionDataSet().add(subscription);
        heartbeat.getConsumerDataSet().add(consumer);
        return heartbeat;
    }

    private void send(long startMs, int attempt) {
        // The short names of SEND_MESSAGE_V2.
        Map<String, String> fields = Map.of(
                "a",
                group,
                "b",
                topic,
                "c",
                "TBW102",
                "d",
                "4",
                "e",
                "0",
                "f",
                "0",
                "g",
                Long.toString(startMs),
                "h",
                "0");
        long deadlineMs = startMs + TIMEOUT_MS;
        call(master, RequestCode.SEND_MESSAGE_V2, fields, new byte[100], deadlineMs - System.currentTimeMillis())
                .thenAccept(code -> {
                    long nowMs = System.currentTimeMillis();
                    if (code != ResponseCode.SUCCESS && attempt < SEND_ATTEMPTS && nowMs < deadlineMs) {
                        send(startMs, attempt + 1);
                    } else {
                        String outcome = code == ResponseCode.SUCCESS ? " ok" : " unknown";
                        String detail = code == BrokerConnection.NO_RESPONSE ? "no response" : "code=" + code;
                        CommandReport.line("SEND " + startMs + " " + nowMs + outcome + " crowd-" + number
                                + " -1 -1 crowd: " + detail);
                    }
                });
    }

    private void pull() {
        Map<String, String> fields = Map.of(
                "consumerGroup", group,
                "topic", topic,
                "queueId", "1",
                "queueOffset", "0",
                "maxMsgNums", "32",
                "sysFlag", Integer.toString(PullSysFlag.buildSysFlag(false, true, false, false)),
                "commitOffset", "0",
                "suspendTimeoutMillis", Long.toString(SUSPEND_MS),
                "subVersion", "1",
                "expressionType", "TAG");
        call(master, RequestCode.PULL_MESSAGE, fields, new byte[0], 2 * SUSPEND_MS)
                .thenAccept(code ->
                        loop.schedule(this::pull, EMPTY_PULLS.contains(code) ? 0 : TIMEOUT_MS, TimeUnit.MILLISECONDS));
    }

    private void onBrokerRequest(RemotingCommand request) {
        if (request.getCode() == RequestCode.NOTIFY_CONSUMER_IDS_CHANGED && !rebalancing) {
            rebalancing = true;
            call(
                    master,
                    RequestCode.GET_CONSUMER_LIST_BY_GROUP,
                    Map.of("consumerGroup", group),
                    new byte[0],
                    TIMEOUT_MS);
            loop.schedule(() -> rebalancing = false, REBALANCE_GAP_MS, TimeUnit.MILLISECONDS);
        }
    }

    private CompletableFuture<Integer> call(
            String broker, int code, Map<String, String> fields, byte[] body, long timeoutMs) {
        connections.values().removeIf(BrokerConnection::isClosed);
        return connections
                .computeIfAbsent(broker, address -> BrokerConnection.open(loop, address, this::onBrokerRequest))
                .call(code, fields, body, timeoutMs);
    }
}
