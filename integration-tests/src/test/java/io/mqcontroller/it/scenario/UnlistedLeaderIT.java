package io.mqcontroller.it.scenario;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import org.junit.jupiter.api.Test;

/** Brokers whose {@code controllerAddr} lacks the leader, as after a controller was added or replaced. */
class UnlistedLeaderIT {
    @Test
    void killedMastersPortGoesOnAnswering() {
        try (TestCluster cluster = TestCluster.of("unlisted")
                .agents(2)
                .brokerKey("allAckInSyncStateSet", "true")
                .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                .prepare()) {
            cluster.controllers().startAll();
            ControllerNode leader = cluster.controllers().awaitLeader();
            ControllerNode follower = cluster.controllers().followerOf(leader);
            cluster.brokers().forEach(broker -> broker.configure("controllerAddr", follower.address()));
            cluster.heal();

            AgentFailover.killUnderAProducerThatNeverLooks(cluster, "agents that were told of one follower");
        }
    }
}
