package io.mqcontroller.agent.rocketmq.compat;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.TransactionMetricsFlushService;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl;
import org.apache.rocketmq.broker.transaction.queue.TransactionalOpBatchService;

/** Replaces two threads of RocketMQ's transactions by ones that sleep until they have work. RocketMQ's keep a core busy each. */
public final class TransactionThreads {
    private TransactionThreads() {}

    /** When the broker is initialized; it ends the new threads as it would have ended its own. */
    public static void replaceIn(BrokerController broker) {
        StoreInternals.replaceThread(
                BrokerController.class, broker, "transactionMetricsFlushService", new MetricsSaver(broker));
        // A plug-in may bring a service of its own.
        if (broker.getTransactionalMessageService() instanceof TransactionalMessageServiceImpl transactions) {
            StoreInternals.replaceThread(
                    TransactionalMessageServiceImpl.class,
                    transactions,
                    "transactionalOpBatchService",
                    new OutcomeWriter(broker, transactions));
        }
    }

    /** Saves the metrics. RocketMQ polls the wall clock until its first turn, and for as long as that clock was set back. */
    private static final class MetricsSaver extends TransactionMetricsFlushService {
        private final BrokerController broker;

        MetricsSaver(BrokerController broker) {
            super(broker);
            this.broker = broker;
        }

        @Override
        public void run() {
            while (!isStopped()) {
                waitForRunning(broker.getBrokerConfig().getTransactionMetricFlushInterval());
            }
        }

        @Override
        protected void onWaitEnd() {
            broker.getTransactionalMessageService().getTransactionMetrics().persist();
        }
    }

    /**
     * Writes down which transactions have ended. RocketMQ counts its next turn from its last write, which lies in the past as soon as
     * no more come: so on each former master.
     */
    private static final class OutcomeWriter extends TransactionalOpBatchService {
        /** Each turn writes only what is due, and a full batch wakes the thread. */
        private static final long LOOK_EVERY_MS = 100;

        OutcomeWriter(BrokerController broker, TransactionalMessageServiceImpl transactions) {
            super(broker, transactions);
        }

        @Override
        public void run() {
            while (!isStopped()) {
                waitForRunning(LOOK_EVERY_MS);
            }
        }
    }
}
