package io.mqcontroller.it.scenario.failover;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.fixtures.SwitchOver;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two brokers with agents that acknowledge what the master alone holds: an election waits for the end of the lease, but where the
 * master is known to have ended.
 */
@Tag("exclusive")
class AgentLeaseIT extends ClusterScenario {
    AgentLeaseIT() {
        super(TestCluster.of("lease")
                .agents(2)
                .asynchronous()
                .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                .brokerKey("haMaxTimeSlaveNotCatchup", "4000"));
    }

    @Test
    void killedMasterIsReplacedOnItsCompanionsReport() {
        AgentFailover.killAndExpectTheCompanionsReport(cluster, "agents, lease", false);
    }

    @Test
    void frozenMasterIsReplacedAndAcknowledgesNothingWhenItWakes() {
        AgentFailover.run(cluster, Fault.FROZEN, "agents, lease", false);
    }

    @Test
    void masterThatIsAskedToEndGivesItsRoleBackFirst() {
        AgentFailover.run(cluster, Fault.ENDED, "agents, lease", false);
    }

    @Test
    void plannedSwitchOverFailsNoSendAndLosesNothing() throws IOException {
        SwitchOver.run(cluster, "agents, lease");
    }

    @Test
    void plannedStopFailsNoSendOfAnOrdinaryProducer() {
        AgentFailover.endUnderAnOrdinaryProducer(cluster, "agents, lease");
    }
}
