package io.mqcontroller.it.scenario.cost;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.delivery.MessageKind;
import io.mqcontroller.it.process.ManagedProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** With the agent, the threads of transactions sleep until they have work. RocketMQ's keep a core busy each. */
class IdleThreadsIT {
    @Test
    void bothThreadsSleepAndDoTheirWork() {
        try (TestCluster cluster = ShortTimers.brokers(TestCluster.of("idle").longTimeouts())
                .controllers(1)
                .agents(2)
                .brokerKey("transactionOpBatchInterval", "1")
                .brokerKey(1, "transactionMetricFlushInterval", "3600000")
                .brokerKey(2, "transactionMetricFlushInterval", "100")
                .start()) {
            Path ended = cluster.master().store().resolve("consumequeue/RMQ_SYS_TRANS_OP_HALF_TOPIC");
            try (ReferenceApplication later = ReferenceApplication.start(cluster, "later", ShortTimers.CLIENTS)) {
                later.awaitAcknowledged(MessageKind.TRANSACTION, 1);
                cluster.await("the master notes which transactions have ended", 60, () -> Files.exists(ended));
            }
            awaitAsleep(cluster, cluster.master().process(), "TransactionalOpBatchService");

            Path metrics = cluster.brokers().get(1).store().resolve("config/transactionMetrics");
            cluster.await("one broker saves its metrics", 30, () -> Files.exists(metrics));
            awaitAsleep(cluster, cluster.brokers().get(0).process(), "TransactionFlushService");
        }
    }

    private static void awaitAsleep(TestCluster cluster, ManagedProcess broker, String thread) {
        cluster.await(thread + " sleeps", 20, () -> stateOf(thread, broker), state -> state.contains("TIMED_WAITING"));
    }

    /** The line below the thread's name in a new dump; empty if that takes its time. */
    private static String stateOf(String thread, ManagedProcess broker) {
        int before = broker.lines().size();
        broker.dumpThreads();
        return broker.lines().stream()
                .skip(before)
                .dropWhile(line -> !line.startsWith('"' + thread))
                .skip(1)
                .findFirst()
                .orElse("");
    }
}
