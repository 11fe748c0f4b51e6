package io.mqcontroller.it.application;

import io.mqcontroller.it.cluster.TestCluster;
import java.util.List;
import java.util.Map;

/** Shortens the timers of the reference application and its brokers, for tests that check what arrives but not when. */
public final class ShortTimers {
    /** Options of the application's JVM. */
    public static final List<String> CLIENTS = List.of(
            "-Dit.shortTimers=true",
            "-Dit.routeRefreshMs=1000",
            "-Drocketmq.client.rebalance.waitInterval=2000",
            "-Drocketmq.client.rebalance.lockInterval=2000");

    /** Keys of the brokers. By default commits are recorded after 3 s, so each check would commit them again. */
    public static final Map<String, String> TRANSACTIONS = Map.of(
            "transactionTimeOut", "1000",
            "transactionCheckInterval", "2000",
            "transactionOpBatchInterval", "200",
            "transactionCheckMax", "100");

    private ShortTimers() {}

    /** Enables timed messages and pops, and checks transactions every two seconds. */
    public static TestCluster.Builder brokers(TestCluster.Builder builder) {
        TRANSACTIONS.forEach(builder::brokerKey);
        return builder.brokerKey("timerWheelEnable", "true").brokerKey("defaultMessageRequestMode", "POP");
    }
}
