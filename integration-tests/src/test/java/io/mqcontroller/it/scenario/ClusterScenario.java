package io.mqcontroller.it.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** Scenarios on one cluster: starting it takes longer than most of them, so each finds it healed instead of new. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClusterScenario {
    private final TestCluster.Builder builder;
    protected TestCluster cluster;

    protected ClusterScenario(TestCluster.Builder builder) {
        this.builder = builder;
    }

    @BeforeAll
    void startCluster() {
        cluster = builder.prepare();
        beforeFirstStart();
        cluster.heal();
    }

    /** For settings that depend on the cluster's addresses. */
    void beforeFirstStart() {}

    @AfterAll
    void stopCluster() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void healCluster() {
        cluster.heal();
    }

    /** As an operator does while the broker runs. */
    void setMinInSyncReplicas(Broker broker, int count) {
        String answer = new AdminTool(
                        Checkout.NEWEST_RELEASE,
                        cluster.folder(),
                        cluster.nameServer().address())
                .run(
                        "updateBrokerConfig",
                        "-b",
                        broker.address(),
                        "-k",
                        "minInSyncReplicas",
                        "-v",
                        Integer.toString(count));
        assertTrue(answer.contains("success"), answer);
    }
}
