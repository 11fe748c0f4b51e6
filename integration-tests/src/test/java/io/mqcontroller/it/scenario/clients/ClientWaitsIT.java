package io.mqcontroller.it.scenario.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.fixtures.WireClient;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that no client waits for a broker that cannot help it, in a group with the recommended settings. */
@NullMarked
@Tag("exclusive") // A lock has 0.8 s, and a master that is starved of CPU time rightly evicts no slave.
class ClientWaitsIT extends ClusterScenario {
    private static final int UPDATE_TOPIC = 17;
    private static final int ALL_TOPICS = 21;
    private static final int TIMEOUT_MS = 30_000;

    ClientWaitsIT() {
        super(TestCluster.of("waits")
                .recommended()
                .longTimeouts()
                .controllers(1)
                // The default. Clients wait only a second for a lock.
                .brokerKey("haStragglerMillis", "400")
                .brokerKey("relaySendsAtStopMillis", "600000"));
    }

    @Test
    void aHungSlaveFailsNoLockAlthoughNothingIsSent() throws IOException {
        Broker master = cluster.master();
        Broker slave = slaves().get(0);
        try (WireClient holder = client(master.address(), "holder", "locked")) {
            Fault.FROZEN.strike(slave);

            assertTrue(holder.lock());
        } finally {
            Fault.FROZEN.heal(slave);
        }
    }

    @Test
    void aChangeAtASlaveIsMadeOnTheMaster() throws IOException {
        createTopic(slaves().get(0), "made-at-a-slave");

        try (RemotingClient master = new RemotingClient(cluster.master().address())) {
            assertTrue(
                    master.call(ALL_TOPICS, Map.of(), "", TIMEOUT_MS).bodyText().contains("made-at-a-slave"));
        }
    }

    @Test
    void aReplyThatOvertakesItsRequesterAtANewMasterArrives() throws IOException {
        createTopic(cluster.master(), "replies");
        Broker next = slaves().get(0);
        try (WireClient replier = client(next.address(), "replier", "replies");
                WireClient requester = client(next.address(), "requester", "replies")) {
            cluster.await("the switchover has succeeded", 60, () -> switchesOverTo(next));

            int reply = replier.beginReplyTo("requester");
            // A round trip through the slaves, in which an unmodified broker would have rejected the reply.
            requester.send(0);
            requester.heartbeat();

            requester.confirmReply();
            assertEquals(0, replier.await(reply).code());
        }
    }

    @Test
    void aRequesterReceivesRepliesAfterAnEarlierConnectionHasEnded() throws IOException {
        Broker master = cluster.master();
        createTopic(master, "reconnected");
        try (WireClient replier = client(master.address(), "replier", "reconnected");
                WireClient earlier = client(master.address(), "reconnecting", "reconnected");
                WireClient current = client(master.address(), "reconnecting", "reconnected")) {
            earlier.heartbeat();
            current.heartbeat();

            earlier.unregisterProducer();

            int reply = replier.beginReplyTo("reconnecting");
            current.confirmReply();
            assertEquals(0, replier.await(reply).code());
        }
    }

    @Test
    void aKilledMastersPortsAreKeptOnlyIfThereIsASuccessor() throws IOException {
        Broker first = cluster.master();
        createTopic(first, "ports");
        String vipAddress = first.host().at(first.port() - 2);

        Fault.KILLED.strike(first);

        cluster.await("the VIP port is forwarded", 30, () -> {
            try (WireClient producer = client(vipAddress, "producer", "ports")) {
                return producer.trySend(0);
            }
        });

        Broker second = cluster.master();
        Broker third = slaves().stream().filter(Broker::isRunning).findFirst().orElseThrow();
        Fault.KILLED.strike(third);
        cluster.awaitGroup("the master is alone", 60, view -> view.inSync().size() == 1);

        Fault.KILLED.strike(second);

        cluster.awaitGroup("the group has no master", 60, view -> view.master().isEmpty());
        cluster.await("the port refuses connections", 60, () -> !RemotingClient.canConnect(second.address()));
        assertTrue(second.processes().get(1).isAlive(), "the companion still waits for a successor");
    }

    private boolean switchesOverTo(Broker next) {
        return new OperatorCommand(cluster.folder(), cluster.controllers().addresses())
                        .run(
                                "group",
                                "switchover",
                                cluster.groupName(),
                                "--to=" + next.id().orElseThrow())
                        .exitCode()
                == 0;
    }

    private static void createTopic(Broker broker, String topic) throws IOException {
        try (RemotingClient admin = new RemotingClient(broker.address())) {
            RemotingFrame response = admin.call(
                    UPDATE_TOPIC,
                    Map.of(
                            "topic", topic,
                            "defaultTopic", "TBW102",
                            "readQueueNums", "1",
                            "writeQueueNums", "1",
                            "perm", "6",
                            "topicFilterType", "SINGLE_TAG",
                            "order", "false"),
                    "",
                    TIMEOUT_MS);
            assertEquals(0, response.code(), response.remark());
        }
    }

    private List<Broker> slaves() {
        Broker master = cluster.master();
        return cluster.brokers().stream().filter(broker -> broker != master).toList();
    }

    private WireClient client(String address, String id, String topic) throws IOException {
        return new WireClient(address, cluster.groupName(), id, topic);
    }
}
