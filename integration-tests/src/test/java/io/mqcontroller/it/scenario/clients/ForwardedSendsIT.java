package io.mqcontroller.it.scenario.clients;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.ApplicationClient;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Kills a master while a former master forwards sends to it, for a producer that pipelines them and never retries. */
@NullMarked
class ForwardedSendsIT {
    private static final int IN_FLIGHT = 100;
    private static final int TIMEOUT_MS = 60_000;

    /** By request id, which is the order of sending. */
    private final NavigableMap<Integer, Long> queueOffsets = new ConcurrentSkipListMap<>();

    private volatile boolean finished;

    @Test
    void everySendIsAcknowledgedAndStoredOnce() throws IOException {
        try (TestCluster cluster = TestCluster.of("forwarded-sends")
                .recommended()
                .longTimeouts()
                .controllers(1)
                .brokerKey("relaySendsAtStopMillis", "600000")
                .brokerKey("producerTimeoutMillis", Integer.toString(TIMEOUT_MS))
                .start()) {
            Broker former = cluster.master();
            OperatorCommand mqctl =
                    new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
            cluster.await(
                    "the switchover",
                    120,
                    () -> mqctl.run("group", "switchover", cluster.groupName()).exitCode() == 0);
            cluster.awaitAllInSync();
            try (RemotingClient producer = new RemotingClient(former.address())) {
                FutureTask<Boolean> load = new FutureTask<>(() -> sendThrough(producer), true);
                new Thread(load, "producer").start();
                awaitMore(cluster, load);
                AgentFailover.killMaster(cluster);
                awaitMore(cluster, load);
                finished = true;
                assertDoesNotThrow(() -> load.get());
            }
        }
        long first = queueOffsets.firstEntry().getValue();
        assertIterableEquals(
                LongStream.range(first, first + queueOffsets.size()).boxed().toList(), queueOffsets.values());
    }

    private void awaitMore(TestCluster cluster, Future<?> load) {
        int wanted = queueOffsets.size() + 5 * IN_FLIGHT;
        cluster.await("more sends are acknowledged", 120, () -> load.isDone() || queueOffsets.size() >= wanted);
    }

    private void sendThrough(RemotingClient producer) {
        Map<String, String> fields = new HashMap<>(ApplicationClient.SEND_FIELDS);
        // Every broker has a topic with the name of its cluster.
        fields.put("topic", Broker.CLUSTER);
        try {
            int sent = 0;
            while (!finished || queueOffsets.size() < sent) {
                if (!finished && sent - queueOffsets.size() < IN_FLIGHT) {
                    fields.put("properties", "UNIQ_KEY\1" + sent++);
                    producer.send(ApplicationClient.SEND_MESSAGE, fields, "body");
                } else {
                    RemotingFrame response = producer.next(TIMEOUT_MS);
                    assertEquals(0, response.code(), response.remark());
                    queueOffsets.put(
                            response.opaque(), Long.parseLong(response.fields().get("queueOffset")));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
