package io.mqcontroller.it.scenario.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.remoting.Answer;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * Fails over a group with agents and all-ack, with timeouts so long that only the companion can cause an election. The brokers'
 * {@code controllerAddr} lacks the leader, as after a controller was added or replaced.
 */
@NullMarked
class AgentBasicsIT extends ClusterScenario {
    AgentBasicsIT() {
        super(TestCluster.of("agent-basics")
                .longTimeouts()
                .controllerKey("brokerConnectionLossGraceMs", "15000")
                .agents(2));
    }

    @Override
    protected void beforeFirstStart() {
        cluster.controllers().startAll();
        ControllerNode follower =
                cluster.controllers().followerOf(cluster.controllers().awaitLeader());
        cluster.brokers().forEach(broker -> broker.configure("controllerAddr", follower.address()));
    }

    @Test
    void killedMasterIsReplacedOnItsCompanionsReport() {
        assertEquals(Set.of(1L, 2L), cluster.awaitAllInSync().inSync());
        AgentFailover.killAndExpectTheCompanionsReport(cluster, "agents, all in sync", true);
    }

    @Test
    void killedMastersPortGoesOnAnswering() {
        AgentFailover.killUnderAProducerThatNeverLooks(cluster, "agents, all in sync");
    }

    /** After a failover, one connection is direct and the other is forwarded. */
    @Test
    void aConsumerWithTwoConnectionsGetsAllQueues() throws IOException {
        int heartbeat = 34;
        int listConsumers = 38;
        String consumer = """
                {"clientID": "only", "consumerDataSet": [{"groupName": "twice", "consumeType": "CONSUME_PASSIVELY",
                 "messageModel": "CLUSTERING"}]}
                """;
        try (RemotingClient first = new RemotingClient(cluster.master().address());
                RemotingClient second = new RemotingClient(cluster.master().address())) {
            for (RemotingClient connection : List.of(first, second)) {
                assertEquals(
                        0,
                        Answer.of(connection.call(heartbeat, Map.of(), consumer, 30_000))
                                .code());
            }
            Answer listed = Answer.of(first.call(listConsumers, Map.of("consumerGroup", "twice"), "", 30_000));
            assertEquals(Map.of("consumerIdList", List.of("only")), listed.body());
        }
    }

    /** The broker has no certificate until then, as RocketMQ's own has without any settings. */
    @Test
    void aClientThatSpeaksTlsIsServed() {
        AdminTool admin = new AdminTool(
                        Checkout.NEWEST_RELEASE,
                        cluster.folder(),
                        cluster.nameServer().address())
                .withTls();
        String address = cluster.master().address();
        cluster.await(
                "an answer over TLS",
                60,
                () -> admin.run("getBrokerConfig", "-b", address),
                answer -> answer.contains("brokerClusterName"));
    }
}
