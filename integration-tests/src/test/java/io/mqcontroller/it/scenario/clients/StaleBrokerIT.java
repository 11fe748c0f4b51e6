package io.mqcontroller.it.scenario.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.WireClient;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker without which its group has gone on tells consumers nothing by which they would go back. */
class StaleBrokerIT {
    private static final String TOPIC = "read";
    private static final Map<String, String> QUEUE = Map.of("consumerGroup", "readers", "topic", TOPIC, "queueId", "0");
    private static final Map<String, String> PULL = Map.of(
            "queueOffset", "100",
            "maxMsgNums", "1",
            "sysFlag", "4",
            "commitOffset", "0",
            "suspendTimeoutMillis", "0",
            "subscription", "*",
            "subVersion", "1",
            "expressionType", "TAG");
    private static final int PULL_MESSAGE = 11;
    private static final int QUERY_CONSUMER_OFFSET = 14;
    private static final int UPDATE_CONSUMER_OFFSET = 15;
    private static final int LITE_PULL_MESSAGE = 361;
    private static final int POP_MESSAGE = 200_050;
    private static final int SYSTEM_BUSY = 2;
    private static final int PULL_OFFSET_MOVED = 21;
    private static final int ANSWER_MS = 30_000;
    private static final int SILENCE_MS = 1_500;

    private TestCluster cluster;
    private Broker master;
    private Broker slave;

    @BeforeEach
    void startGroup() throws IOException {
        cluster = TestCluster.of("stale")
                .longTimeouts()
                .controllers(1)
                .agents(2)
                // As in the file of a master from before controllers.
                .brokerKey("brokerRole", "ASYNC_MASTER")
                .start();
        master = cluster.master();
        slave = cluster.brokers().get(1 - cluster.brokers().indexOf(master));
        // Not at the slave too: a copy of the master's table that is under way would remove it there for a second.
        TestTopic.of(cluster, TOPIC).create(1, List.of(master.address()));
        Path topics = slave.store().resolve("config/topics.json");
        cluster.await(
                "the slave has the topic", 60, () -> Files.readString(topics).contains('"' + TOPIC + '"'));
        commit(master, 5);
    }

    @AfterEach
    void stopGroup() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aFormerMasterThatHasNobodyToFollow() throws IOException {
        long oldId = master.id().orElseThrow();
        // Else the news of its successor would wait in its socket.
        cluster.controllers().killAll();
        master.process().freeze();
        cluster.controllers().startAll();
        cluster.await("the slave takes over", 60, () -> slave.hasLogged("WRITABLE"));
        commitAndEnd(slave, oldId);

        master.process().thaw();
        awaitPullsRefused(master);
        assertEquals(
                SYSTEM_BUSY, ask(master, LITE_PULL_MESSAGE, PULL, ANSWER_MS).code());
        assertEquals(SYSTEM_BUSY, ask(master, POP_MESSAGE, PULL, ANSWER_MS).code());
        assertFalse(master.hasLogged("-> SLAVE"));
        assertTrue(saysNothing(master));

        master.close();
        master.start();
        awaitPullsRefused(master);
        assertTrue(saysNothing(master));
    }

    @Test
    void aSlaveThatHasLeftTheSyncStateSet() throws IOException {
        // A new master rewinds an offset that lies beyond the end of its queue.
        try (WireClient producer = new WireClient(master.address(), cluster.groupName(), "producer", TOPIC)) {
            for (int i = 0; i < 50; i++) {
                producer.send(0);
            }
        }
        slave.process().freeze();
        commitAndEnd(master, slave.id().orElseThrow());

        slave.process().thaw();
        cluster.await("it hears that it is out", 30, () -> saysNothing(slave));

        cluster.heal();
        assertEquals("50", cluster.await("it answers", 60, () -> offsetAt(slave, SILENCE_MS), offset -> true));
    }

    /** Leaves the group without a master, and with an offset that the other broker does not have. */
    private void commitAndEnd(Broker alone, long otherId) throws IOException {
        cluster.awaitGroup("the other one is out", 60, view -> !view.inSync().contains(otherId));
        commit(alone, 50);
        alone.process().terminate(60);
        cluster.awaitGroup("nobody is master", 60, view -> view.master().isEmpty());
    }

    private void awaitPullsRefused(Broker stale) {
        cluster.await("it refuses pulls", 30, () -> pull(stale), code -> code == SYSTEM_BUSY);
    }

    private static boolean saysNothing(Broker stale) throws IOException {
        try {
            offsetAt(stale, SILENCE_MS);
            return false;
        } catch (SocketTimeoutException silent) {
            return true;
        }
    }

    private static String offsetAt(Broker broker, int withinMs) throws IOException {
        return ask(broker, QUERY_CONSUMER_OFFSET, Map.of(), withinMs).fields().get("offset");
    }

    /** Pulls first, which makes the consumers' group. */
    private static void commit(Broker broker, long offset) throws IOException {
        assertEquals(PULL_OFFSET_MOVED, pull(broker));
        Map<String, String> fields = Map.of("commitOffset", Long.toString(offset));
        assertEquals(0, ask(broker, UPDATE_CONSUMER_OFFSET, fields, ANSWER_MS).code());
    }

    /** The code of the answer to a consumer that has read beyond the end of this broker's queue. */
    private static int pull(Broker broker) throws IOException {
        return ask(broker, PULL_MESSAGE, PULL, ANSWER_MS).code();
    }

    private static RemotingFrame ask(Broker broker, int code, Map<String, String> more, int withinMs)
            throws IOException {
        Map<String, String> fields = new HashMap<>(QUEUE);
        fields.putAll(more);
        try (RemotingClient client = new RemotingClient(broker.address())) {
            return client.call(code, fields, "", withinMs);
        }
    }
}
