package io.mqcontroller.it.scenario.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.TemporaryRejections;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Rebuilds and promotes a replica of an aged group, which must then deliver all that was pending. */
@NullMarked
class AgedGroupIT {
    private static final int GET_MAX_OFFSET = 30;
    private static final int EXIT_TO_REBUILD = 75;
    private static final String TOPIC = AgedStore.topic(0);
    private static final String RETRIES = "%RETRY%" + AgedStore.readersOf(TOPIC);

    /** Usually after the rebuilt replica has taken over. */
    private static final long DUE_IN_MS = 75_000;

    @Test
    void aRebuiltReplicaDeliversWhatWasPendingAndCanLoseItsAgent() throws IOException {
        try (TestCluster cluster = TestCluster.of("aged-group")
                .recommended()
                .longTimeouts()
                .controllers(1)
                .brokerKey("transactionCheckInterval", "10000")
                .brokerKey("transactionCheckMax", "1000")
                .stores(usual -> AgedStore.small(
                        Broker.LOG_FILE_BYTES, usual.nowMs() + DUE_IN_MS - AgedStore.PENDING.toMillis()))
                .start()) {
            Broker first = cluster.master();
            Broker rebuilt = cluster.brokers().get((cluster.brokers().indexOf(first) + 1) % 3);
            long quietEnd = end(first, AgedStore.QUIET_TOPIC, 0);

            rebuildWithoutKeepingTheStore(cluster, rebuilt);
            rebuilt.process().kill();
            cluster.heal();
            switchOver(cluster, rebuilt);

            long halves = end(rebuilt, "RMQ_SYS_TRANS_HALF_TOPIC", 0);
            cluster.await("the transaction is checked", 60, () -> end(rebuilt, "RMQ_SYS_TRANS_HALF_TOPIC", 0) > halves);
            cluster.await("the timed message is delivered", 180, () -> end(rebuilt, TOPIC, 0) > end(rebuilt, TOPIC, 1));
            cluster.await("the retry is delivered", 60, () -> end(rebuilt, RETRIES, 0) > 0);
            cluster.await("the popped message is visible again", 120, () -> end(rebuilt, RETRIES + "_" + TOPIC, 0) > 0);
            assertEquals(quietEnd, end(rebuilt, AgedStore.QUIET_TOPIC, 0));

            switchOver(cluster, first);
            rebuilt.process().terminate(120);
            assertTrue(rebuilt.runWith("--pad-queues").endsWith("exit code 0"));
            rebuilt.use(BrokerKind.UNMODIFIED);
            rebuilt.start();
            assertEquals(
                    quietEnd,
                    cluster.await(
                            "it responds",
                            120,
                            () -> end(rebuilt, AgedStore.QUIET_TOPIC, 0),
                            end -> end >= 0 && rebuilt.hasBooted()));
        }
    }

    private static void rebuildWithoutKeepingTheStore(TestCluster cluster, Broker slave) throws IOException {
        cluster.await(
                "both slaves are electable",
                60,
                () -> mqctl(cluster, "group", "describe", cluster.groupName(), "-o", "json")
                        .output()
                        .replaceAll("\\s", "")
                        .contains("\"state\":\"ok\""));
        CompletableFuture<OperatorCommand.Result> command = CompletableFuture.supplyAsync(
                () -> mqctl(cluster, "group", "rebuild", cluster.groupName(), idOf(slave), "--yes", "--discard"));
        cluster.await("the broker exits", 60, () -> !slave.isRunning() || command.isDone());
        assertFalse(command.isDone(), () -> command.join().toString());
        assertEquals(EXIT_TO_REBUILD, slave.process().awaitExit(1));
        slave.start();
        assertEquals(0, command.join().exitCode(), command.join()::toString);
        try (Stream<Path> logs = Files.walk(slave.store()).filter(path -> path.endsWith("commitlog"))) {
            assertEquals(List.of(slave.store().resolve("commitlog")), logs.toList());
        }
    }

    private static void switchOver(TestCluster cluster, Broker target) {
        cluster.await(
                "the switchover is accepted",
                120,
                () -> TemporaryRejections.SWITCHOVER.isAccepted(
                        mqctl(cluster, "group", "switchover", cluster.groupName(), "--to", idOf(target))));
    }

    private static String idOf(Broker broker) {
        return Long.toString(broker.id().orElseThrow());
    }

    private static OperatorCommand.Result mqctl(TestCluster cluster, String... arguments) {
        return new OperatorCommand(cluster.folder(), cluster.controllers().addresses()).runWithin(300, arguments);
    }

    /** -1 if the broker rejects the request. */
    private static long end(Broker broker, String topic, int queue) throws IOException {
        try (RemotingClient client = new RemotingClient(broker.address())) {
            Map<String, String> fields = Map.of("topic", topic, "queueId", Integer.toString(queue));
            return Long.parseLong(
                    client.call(GET_MAX_OFFSET, fields, "", 10_000).fields().getOrDefault("offset", "-1"));
        }
    }
}
