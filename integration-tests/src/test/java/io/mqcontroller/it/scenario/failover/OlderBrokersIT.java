package io.mqcontroller.it.scenario.failover;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.BrokerFailover;
import org.junit.jupiter.api.Test;

/** Brokers of older releases, from registration to failover. */
class OlderBrokersIT {
    /** {@link MixedGroupIT} has those of 5.3.3. */
    @Test
    void theOldestRegisterAndFailOver() {
        try (TestCluster cluster = TestCluster.of("v5.1.4")
                .longTimeouts()
                .version("5.1.4")
                .brokerKey("useTLS", "true")
                .brokerKey("allAckInSyncStateSet", "true")
                .start()) {
            BrokerFailover.run(cluster, Fault.KILLED, "brokers 5.1.4", () -> {});
        }
    }

    /** The oldest line of releases that the agent runs in. */
    @Test
    void agentsFailOver() {
        try (TestCluster cluster = TestCluster.of("agents-5.3.3")
                .longTimeouts()
                .version("5.3.3")
                .controllers(1)
                .agents(2)
                .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                .brokerKey("haMaxTimeSlaveNotCatchup", "4000")
                .start()) {
            AgentFailover.run(cluster, Fault.KILLED, "agents 5.3.3, all in sync", true);
        }
    }
}
