package io.mqcontroller.agent.rocketmq;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.TransactionMetricsFlushService;

/**
 * Saves the metrics of transactions now and then, and sleeps in between. RocketMQ's own thread polls the wall clock instead: it keeps a
 * core busy for ten seconds of each start, and for as long as a clock was set back.
 */
final class TransactionMetricsSaver extends TransactionMetricsFlushService {
    private final BrokerController broker;

    private TransactionMetricsSaver(BrokerController broker) {
        super(broker);
        this.broker = broker;
    }

    /** Takes over from RocketMQ's thread, which runs once the broker is initialized. */
    static void startIn(BrokerController broker) {
        TransactionMetricsSaver saver = new TransactionMetricsSaver(broker);
        StoreInternals.replaceMetricsSaver(broker, saver);
        saver.start();
    }

    @Override
    public void run() {
        for (rest(); !isStopped(); rest()) {
            broker.getTransactionalMessageService().getTransactionMetrics().persist();
        }
    }

    private void rest() {
        waitForRunning(broker.getBrokerConfig().getTransactionMetricFlushInterval());
    }
}
