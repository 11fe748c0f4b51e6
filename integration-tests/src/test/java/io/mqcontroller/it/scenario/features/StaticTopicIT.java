package io.mqcontroller.it.scenario.features;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks that an orderly consumer of a static topic continues at the next master. */
@NullMarked
class StaticTopicIT {
    private static final String TOPIC = "static";
    private static final int COUNT = 20;

    @Test
    void everyAcknowledgedMessageIsConsumedAcrossAFailover() {
        try (TestCluster cluster =
                TestCluster.of("static").controllers(1).agents(2).start()) {
            String nameServer = cluster.nameServer().address();
            String output = new AdminTool(Checkout.NEWEST_RELEASE, cluster.folder(), nameServer)
                    .run("updateStaticTopic", "-t", TOPIC, "-qn", "8", "-b", TestCluster.GROUP);
            assertTrue(output.contains("The new mapping data is written"), output);
            try (Load load = Load.start(
                    TestTopic.of(cluster, TOPIC),
                    Client.consumer(TOPIC, ConsumerKind.ORDERLY, 500),
                    Client.producer(50, 500))) {
                cluster.await(
                        "messages are consumed",
                        90,
                        () -> load.history().receivedAtMs().size() > COUNT);
                AgentFailover.killMaster(cluster);
                load.awaitMore(COUNT + 1);
                load.stopSending();
                cluster.await(
                        "all that was acknowledged is consumed",
                        90,
                        () -> load.checker().lost(),
                        List::isEmpty);
                load.stop();
            }
        }
    }
}
