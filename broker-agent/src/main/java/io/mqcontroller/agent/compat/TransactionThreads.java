package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import java.util.Collection;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.TransactionMetricsFlushService;
import org.apache.rocketmq.broker.transaction.queue.MessageQueueOpContext;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl;
import org.apache.rocketmq.broker.transaction.queue.TransactionalOpBatchService;

/** Replaces two threads of RocketMQ's transactions by ones that sleep until they have work. RocketMQ's keep a core busy each. */
public final class TransactionThreads {
    private TransactionThreads() {}

    /** When the broker is initialized; it ends the new threads as it would have ended its own. */
    public static void replaceIn(BrokerController broker) {
        if (RocketMqRelease.running().has(Trait.BUSY_TRANSACTION_METRICS)
                && Feature.IDLE_METRICS_THREAD.isAvailable()) {
            StoreInternals.replaceThread(Hidden.TRANSACTION_METRICS, broker, new MetricsSaver(broker));
        }
        // A plug-in may bring a service of its own.
        if (broker.getTransactionalMessageService() instanceof TransactionalMessageServiceImpl transactions) {
            StoreInternals.replaceThread(
                    Hidden.TRANSACTION_OUTCOMES, transactions, new OutcomeWriter(broker, transactions));
        }
    }

    /** Makes the buffered outcomes of transactions due, and returns whether all are stored. Does not block. */
    public static boolean flushOutcomes(BrokerController broker) {
        return writerOf(broker).map(OutcomeWriter::flush).orElse(true);
    }

    /** The check asks the producers for these outcomes again. */
    public static void discardOutcomes(BrokerController broker) {
        writerOf(broker).ifPresent(writer -> writer.buffers.clear());
    }

    private static Optional<OutcomeWriter> writerOf(BrokerController broker) {
        return broker.getTransactionalMessageService() instanceof TransactionalMessageServiceImpl transactions
                ? Optional.of((OutcomeWriter) HiddenAccess.get(Hidden.TRANSACTION_OUTCOMES, transactions))
                : Optional.empty();
    }

    /** Saves the metrics. Up to 5.5.0 RocketMQ polls the wall clock until its first turn, and for as long as that clock was set back. */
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
     * Writes down which transactions have ended. All releases count their next turn from the last write, which lies in the past as soon as
     * no more come: so on each former master.
     */
    private static final class OutcomeWriter extends TransactionalOpBatchService {
        /** Each turn writes only what is due, and a full batch wakes the thread. */
        private static final long LOOK_EVERY_MS = 100;

        private final Collection<MessageQueueOpContext> buffers;

        private volatile boolean writing;

        OutcomeWriter(BrokerController broker, TransactionalMessageServiceImpl transactions) {
            super(broker, transactions);
            buffers = transactions.getDeleteContext().values();
        }

        boolean flush() {
            if (buffers.stream().allMatch(buffer -> buffer.getContextQueue().isEmpty())) {
                return !writing;
            }
            buffers.forEach(buffer -> buffer.setLastWriteTimestamp(0));
            wakeup();
            return false;
        }

        @Override
        protected void onWaitEnd() {
            writing = true;
            try {
                long nowWallMs = System.currentTimeMillis();
                for (MessageQueueOpContext buffer : buffers) {
                    // After the clock was set back, the next write would wait until it has caught up.
                    if (buffer.getLastWriteTimestamp() > nowWallMs) {
                        buffer.setLastWriteTimestamp(0);
                    }
                }
                super.onWaitEnd();
            } finally {
                writing = false;
            }
        }

        @Override
        public void run() {
            while (!isStopped()) {
                waitForRunning(LOOK_EVERY_MS);
            }
        }
    }
}
