package io.mqcontroller.it.scenario.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks what a group does for clients that handle a failed connection badly. */
@NullMarked
class LostCallsIT extends ClusterScenario {
    private static final int PULL_RETRY_IMMEDIATELY = 20;
    private static final int SYSTEM_ERROR = 1;
    private static final int SERVICE_NOT_AVAILABLE = 14;
    private static final int UPDATE_BROKER_CONFIG = 25;

    LostCallsIT() {
        super(TestCluster.of("lost-calls")
                .recommended()
                .longTimeouts()
                .controllers(1)
                .brokerKey("producerTimeoutMillis", "600000")
                .brokerKey("relaySendsAtStopMillis", "600000"));
    }

    @Test
    void aKillEndsEveryRecordedCallAndNoOther() throws IOException {
        Broker killed = cluster.master();
        String address = killed.address();
        List<Broker> slaves =
                cluster.brokers().stream().filter(broker -> broker != killed).toList();
        try (GoLikeClient consumer = new GoLikeClient(1);
                GoLikeClient producer = new GoLikeClient(2);
                GoLikeClient bystander = new GoLikeClient(3);
                GoLikeClient newcomer = new GoLikeClient(5)) {
            cluster.brokers().forEach(broker -> succeed(consumer.subscribe(broker.address())));
            slaves.forEach(broker -> succeed(bystander.subscribe(broker.address())));
            long end = 1
                    + Long.parseLong(succeed(producer.send(address, 0)).fields().get("queueOffset"));
            // A master that has just started rewinds a consumer that arrives beyond what it has read.
            succeed(consumer.pull(address, 0, 0));
            CompletableFuture<RemotingFrame> poll = consumer.pull(address, 0, end);
            // This consumer has no connection to the successor.
            succeed(newcomer.subscribe(address));
            succeed(newcomer.pull(address, 0, 0));
            CompletableFuture<RemotingFrame> newcomersPoll = newcomer.pull(address, 0, end);
            // Its threads take the pulls in order.
            succeed(newcomer.pull(address, 0, end - 1));
            succeed(consumer.pull(address, 0, end - 1));
            slaves.forEach(slave -> slave.process().freeze());
            long logEnd = killed.commitLog().end();
            CompletableFuture<RemotingFrame> open = producer.send(address, 1);
            cluster.await(
                    "the master has appended the send",
                    30,
                    () -> killed.commitLog().end() > logEnd);
            killed.process().freeze();
            CompletableFuture<RemotingFrame> unread = producer.send(address, 1);

            Fault.KILLED.strike(killed);
            slaves.forEach(slave -> slave.process().thaw());

            RemotingFrame pollAgain = await(poll);
            assertEquals(PULL_RETRY_IMMEDIATELY, pollAgain.code(), pollAgain.remark());
            assertEquals(Long.toString(end), pollAgain.fields().get("nextBeginOffset"));
            cluster.await("the producer has seen the close", 30, () -> !producer.isConnectedTo(address));
            cluster.await(
                    "a send reaches the successor",
                    60,
                    () -> await(producer.send(address, 0)).code() == 0);
            RemotingFrame unknown = await(open);
            assertEquals(SYSTEM_ERROR, unknown.code());
            assertTrue(unknown.remark().startsWith("the message may or may not be stored"), unknown.remark());

            cluster.await("the newcomer has seen the close", 30, () -> !newcomer.isConnectedTo(address));
            succeed(newcomer.subscribe(address));
            assertEquals(PULL_RETRY_IMMEDIATELY, await(newcomersPoll).code());

            try (RemotingClient operator = new RemotingClient(address)) {
                RemotingFrame rejection = operator.call(UPDATE_BROKER_CONFIG, Map.of(), "brokerPermission=4", 60_000);
                assertEquals(SERVICE_NOT_AVAILABLE, rejection.code());
                assertTrue(rejection.remark().contains("the addressed broker has exited"), rejection.remark());
            }
            succeed(producer.send(address, 0));
            assertFalse(unread.isDone(), "no record proves that this number went to the killed master");
            succeed(consumer.pull(address, 0, end));
            slaves.forEach(broker -> succeed(bystander.subscribe(broker.address())));
            assertEquals(List.of(), bystander.unexpected());
        }
    }

    @Test
    void aGroupWhoseProducerKeepsReconnectingIsNotOkAndNamesIt() {
        String address = cluster.master().address();
        OperatorCommand mqctl =
                new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
        List<RemotingClient> forgotten = new ArrayList<>();
        try (GoLikeClient producer = new GoLikeClient(4)) {
            cluster.await("the group is not ok", 60, () -> {
                for (int i = 0; i < 5; i++) {
                    await(producer.send(address, 0));
                    forgotten.add(producer.forgetConnection(address));
                }
                return mqctl.run("health").exitCode() == 1;
            });

            String report = mqctl.run("group", "describe", cluster.groupName()).output();
            assertTrue(report.contains("the client at 127.0.0.1 keeps reconnecting"), report);
            cluster.await("the group is ok again", 60, () -> mqctl.run("health").exitCode() == 0);
        } finally {
            forgotten.forEach(RemotingClient::close);
        }
    }

    private RemotingFrame await(CompletableFuture<RemotingFrame> call) {
        cluster.await("the call has a response", 60, call::isDone);
        return call.join();
    }

    private RemotingFrame succeed(CompletableFuture<RemotingFrame> call) {
        RemotingFrame response = await(call);
        assertEquals(0, response.code(), response.remark());
        return response;
    }
}
