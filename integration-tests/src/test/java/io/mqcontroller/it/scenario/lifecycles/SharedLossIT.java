package io.mqcontroller.it.scenario.lifecycles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.QueueClient;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.remoting.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Loses 25 messages that two real brokers have, by the unclean election of the third. */
@NullMarked
class SharedLossIT {
    private static final long WITHIN_SECONDS = 90;
    private static final String TOPIC = "orders";
    private static final String CONSUMERS = "consumers";
    private static final List<String> KEYS =
            IntStream.rangeClosed(0, 25).mapToObj(i -> "m" + i).toList();

    @Test
    void twoCopiesAreCountedOnceAndResentOnce() throws IOException {
        try (TestCluster cluster = TestCluster.of("shared-loss")
                .kind(ControllerKind.OURS)
                .controllers(1)
                .brokers(3)
                .agents(3)
                .longTimeouts()
                .prepare()) {
            cluster.heal();
            OperatorCommand mqctl =
                    new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
            String group = cluster.groupName();
            Broker behind = loseAllButTheFirstMessage(cluster, mqctl);

            cluster.await(
                    "both replicas have counted their tails",
                    WITHIN_SECONDS,
                    () -> column(mqctl.run("group", "truncated", "list", group, "-o", "json"), "messages"),
                    List.of(25L, 25L)::equals);
            cluster.await(
                    "the status counts each message once",
                    WITHIN_SECONDS,
                    () -> mqctl.run("status").output(),
                    status -> status.contains("has lost 25 messages"));

            OperatorCommand.Result resent = mqctl.run("group", "truncated", "resend", group, "--yes");
            assertEquals(0, resent.exitCode(), resent::toString);
            QueueClient client = new QueueClient(cluster.folder(), behind.address());
            long marker = client.send(TOPIC, List.of("last"), 1, List.of());
            assertTrue(marker >= 0);
            List<String> delivered = cluster.await(
                    "consumers get everything",
                    WITHIN_SECONDS,
                    () -> client.read(TOPIC, CONSUMERS, 0).deliveries().stream()
                            .map(delivery -> delivery.key())
                            .toList(),
                    keys -> keys.contains("last"));
            assertEquals(KEYS, delivered.subList(0, delivered.size() - 1), resent::toString);
        }
    }

    /** Returns the new master. */
    private static Broker loseAllButTheFirstMessage(TestCluster cluster, OperatorCommand mqctl) throws IOException {
        Broker master = cluster.master();
        List<Broker> slaves = cluster.brokers().stream()
                .filter(broker -> !broker.equals(master))
                .toList();
        Broker behind = slaves.getLast();
        QueueClient client = new QueueClient(cluster.folder(), master.address());
        client.createGroup(CONSUMERS);
        client.createTopic(TOPIC, List.of());
        client.send(TOPIC, KEYS.subList(0, 1), 100, List.of());
        behind.process().kill();
        cluster.awaitGroup(
                "the dead slave has left", WITHIN_SECONDS, view -> view.inSync().size() == 2);
        client.send(TOPIC, KEYS.subList(1, KEYS.size()), 100, List.of());
        master.process().kill();
        slaves.getFirst().process().kill();
        behind.start();
        String id = Long.toString(behind.id().orElseThrow());
        cluster.await(
                "the replica without the messages is elected",
                WITHIN_SECONDS,
                () -> mqctl.run("group", "elect", cluster.groupName(), "--to", id, "--unclean", "--yes"),
                result -> result.exitCode() == 0);
        cluster.heal();
        return behind;
    }

    private static List<?> column(OperatorCommand.Result list, String field) {
        return ((List<?>) Objects.requireNonNull(Json.parseObject(list.output()).get("losses")))
                .stream().map(row -> ((Map<?, ?>) row).get(field)).toList();
    }
}
