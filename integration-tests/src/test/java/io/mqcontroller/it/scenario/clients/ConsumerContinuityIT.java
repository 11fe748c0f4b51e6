package io.mqcontroller.it.scenario.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.fixtures.MembersTool;
import io.mqcontroller.it.fixtures.WireClient;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what consumers keep across a role change. They have no routes, and stay at the former master's address. */
@NullMarked
class ConsumerContinuityIT extends ClusterScenario {
    private static final String VERSION = System.getProperty("it.release", Checkout.NEWEST_RELEASE);

    enum Change {
        SWITCHOVER,
        KILL,
        STOP
    }

    ConsumerContinuityIT() {
        super(TestCluster.of("continuity")
                .longTimeouts()
                .version(VERSION)
                .controllers(1)
                .agents(2)
                .brokerKey("timerWheelEnable", "true")
                .brokerKey("transactionTimeOut", "100")
                .brokerKey("transactionCheckInterval", "500")
                .brokerKey("relaySendsAtStopMillis", "600000"));
    }

    /** Stands for several tests, because each change costs the start of a broker. */
    @ParameterizedTest
    @EnumSource
    void pollsEndRepliesArriveAndClaimsHold(Change change) throws IOException {
        String topic = change.name();
        Broker former = cluster.master();
        Broker next = otherThan(former);
        TestTopic.of(cluster, topic).create(2, List.of(former.address()));
        try (WireClient holder = client(former, "holder", topic);
                WireClient puller = client(former, "puller", topic);
                WireClient popper = client(former, "popper", topic);
                WireClient rival = client(next, "rival", topic)) {
            holder.heartbeat();
            for (int i = 0; i < 3; i++) {
                holder.send(0);
            }
            assertTrue(holder.lock());
            holder.acknowledge(awaitPop(holder));
            WireClient.Popped held = awaitPop(holder);
            int pull = puller.beginPull(1);
            int pop = popper.beginPop(1);
            cluster.await("the master holds the pop", 30, () -> holder.heldPops(1) > 0);

            strike(change, former, next);

            if (change == Change.KILL) {
                assertThrows(SocketException.class, () -> puller.await(pull), "a reset, which the client 4.9 needs");
                cluster.await("the companion forwards", 30, () -> holder.reconnect() && puller.reconnect());
                holder.heartbeat();
            } else {
                assertTrue(WireClient.NOTHING_YET.contains(puller.await(pull).code()));
                assertTrue(WireClient.NOTHING_YET.contains(popper.await(pop).code()));
            }
            // It also keeps a stopping broker from exiting.
            int forwardedPull = puller.beginPull(1);
            cluster.await("the new master accepts writes", 60, () -> rival.trySend(0));
            checkClaims(holder, rival, held);
            int reply = rival.beginReplyTo("holder");
            holder.confirmReply();
            assertEquals(0, rival.await(reply).code());
            rival.heartbeatAsConsumer();
            holder.awaitRebalanceNotice();
            holder.beginTransaction();
            assertEquals(topic, holder.awaitTransactionCheck(), "ACL 2.0 authorizes the outcome by this topic");
            rival.send(1);
            int code = puller.await(forwardedPull).code();
            assertEquals(0, code == 0 ? code : puller.await(puller.beginPull(1)).code());
        }
        if (change == Change.STOP) {
            former.process().awaitExit(60);
        }
    }

    @ParameterizedTest
    @EnumSource
    void javaClientsContinueWithoutARouteRefresh(Change change) {
        Broker former = cluster.master();
        try (Load workload = Load.start(cluster, Client.producer(100, Integer.MAX_VALUE));
                Load older = consumer("4.9.7", workload);
                Load newest = consumer(Checkout.NEWEST_RELEASE, workload)) {
            awaitFlow(workload, List.of(older, newest));
            long struckMs = System.currentTimeMillis();
            strike(change, former, otherThan(former));
            cluster.awaitGroup(
                    "the role has moved",
                    60,
                    view -> view.isMaster(otherThan(former).id().orElseThrow()));
            List<Send> sent = awaitFlow(workload, List.of(older, newest));
            Report.line("%s: sends paused for %d ms; longest delay of a push consumer: %d ms with 4.9.7, %d ms with %s"
                    .formatted(
                            change,
                            workload.history().longestSilenceMs(struckMs),
                            older.history().longestDelayMs(sent, struckMs),
                            newest.history().longestDelayMs(sent, struckMs),
                            Checkout.NEWEST_RELEASE));
        }
        if (change == Change.STOP) {
            former.process().awaitExit(60);
        }
    }

    private Load consumer(String release, Load workload) {
        return Load.start(
                workload.topic(),
                Client.consumer(workload.topic().name() + "-" + release.replace('.', '-'), ConsumerKind.PUSH, 3_600_000)
                        .ofRelease(release));
    }

    /** Returns the acknowledged sends, once the consumers have them all. */
    private List<Send> awaitFlow(Load workload, List<Load> consumers) {
        workload.awaitMore(200);
        List<Send> sent = workload.history().acknowledged();
        List<String> keys = sent.stream().map(Send::key).toList();
        consumers.forEach(consumer -> cluster.await(
                consumer.process().name() + " has all messages",
                60,
                () -> consumer.history().receivedAtMs().keySet().containsAll(keys)));
        return sent;
    }

    private Broker otherThan(Broker master) {
        return cluster.brokers().stream()
                .filter(broker -> broker != master)
                .findFirst()
                .orElseThrow();
    }

    private void checkClaims(WireClient holder, WireClient rival, WireClient.Popped held) throws IOException {
        assertFalse(rival.lock(), "the queue is still locked");
        assertTrue(holder.lock(), "its holder continues");
        holder.unlock();
        assertTrue(rival.lock());

        assertEquals(Optional.empty(), rival.popInOrder(), "the held message blocks its successors");
        holder.acknowledge(held);
        assertEquals(held.offset() + 1, awaitPop(rival).offset());
    }

    private WireClient.Popped awaitPop(WireClient client) {
        return cluster.await("a message is popped", 30, client::popInOrder, Optional::isPresent)
                .orElseThrow();
    }

    private WireClient client(Broker broker, String id, String topic) throws IOException {
        return new WireClient(broker.address(), cluster.groupName(), id, topic);
    }

    private void strike(Change change, Broker former, Broker next) {
        switch (change) {
            case KILL -> Fault.KILLED.strike(former);
            case STOP -> Fault.ENDED.strike(former);
            case SWITCHOVER ->
                cluster.await(
                        "the switchover is accepted",
                        30,
                        () -> MembersTool.switchOver(
                                cluster.controllers().awaitLeader(), next.id().orElseThrow()),
                        frame -> !frame.getStatus().getMessage().matches("(?s)(NOT_ELIGIBLE|NOT_CONNECTED): .*"));
        }
    }
}
