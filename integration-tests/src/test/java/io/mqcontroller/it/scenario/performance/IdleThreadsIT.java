package io.mqcontroller.it.scenario.performance;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The agent needs few threads. With it, the threads of transactions sleep until they have work. RocketMQ's keep a core busy each. */
class IdleThreadsIT {
    private static final int MAX_THREADS = 35;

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
                cluster.brokers().forEach(broker -> awaitFewThreads(cluster, broker.process()));
                cluster.await("the master notes which transactions have ended", 60, () -> Files.exists(ended));
            }
            awaitAsleep(cluster, cluster.master().process(), "TransactionalOpBatchService");

            Path metrics = cluster.brokers().get(1).store().resolve("config/transactionMetrics");
            cluster.await("one broker saves its metrics", 30, () -> Files.exists(metrics));
            awaitAsleep(cluster, cluster.brokers().get(0).process(), "TransactionFlushService");
        }
    }

    /** The lanes add threads while work blocks, and give them up again. */
    private static void awaitFewThreads(TestCluster cluster, ManagedProcess broker) {
        List<String> threads = cluster.await(
                "the agent has at most " + MAX_THREADS + " threads",
                60,
                () -> threadsOfAgent(broker),
                names -> names.size() <= MAX_THREADS);
        Report.line("threads of an agent: " + threads.size());
        assertTrue(threads.contains("mqagent-timer"), threads::toString);
    }

    private static List<String> threadsOfAgent(ManagedProcess broker) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> tasks =
                Files.newDirectoryStream(Path.of("/proc", Long.toString(broker.pid()), "task"))) {
            for (Path task : tasks) {
                names.add(Files.readString(task.resolve("comm")).strip());
            }
        }
        return names.stream().filter(name -> name.startsWith("mqagent")).toList();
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
