package io.mqcontroller.it.scenario.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fails over three real brokers with {@code conf/broker-safe.conf}. Long timeouts keep a slow machine from causing another election. */
@Tag("basic")
@NullMarked
class RecommendedFailoverIT {
    @Test
    void aKilledMasterIsReplacedWithoutALossOrASplitBrain() {
        try (TestCluster cluster = TestCluster.of("recommended-failover")
                        .recommended()
                        .longTimeouts()
                        .controllers(1)
                        .start();
                Load load = Load.start(cluster, Client.patientDirect())) {
            Failover failover = new Failover(cluster, Fault.KILLED);

            failover.strike(() -> {});

            GroupView elected = failover.awaitElection(60);
            load.awaitAcknowledgedBy(cluster.broker(elected.master().orElseThrow()), failover.struckAtMs());
            load.stopSending();
            assertEquals(failover.before().masterEpoch() + 1, elected.masterEpoch());
            load.check(List.of(Rule.STALE_MASTER));
            load.finishAndCheck();
        }
    }
}
