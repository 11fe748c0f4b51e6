package io.mqcontroller.it.scenario.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.Checkout;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Upgrades RocketMQ under a group with agents, broker by broker. */
class ReleaseUpgradeIT {
    private static final long ROUTE_POLL_MS = 2_000;

    @Test
    void aRollingUpgradeUnderLoadFailsNoSend() {
        try (TestCluster cluster = TestCluster.of("release-upgrade")
                        .longTimeouts()
                        .version("5.5.0")
                        .controllers(1)
                        .agents(2)
                        .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                        .start();
                Load workload = Load.start(cluster, Client.producer(100, ROUTE_POLL_MS))) {
            Broker master = cluster.master();
            Broker slave = cluster.brokers().stream()
                    .filter(broker -> broker != master)
                    .findFirst()
                    .orElseThrow();
            for (Broker broker : List.of(slave, master)) {
                broker.process().terminate(60);
                broker.useRelease(Checkout.NEWEST_RELEASE);
                broker.start();
                cluster.awaitAllInSync();
                workload.awaitMore(100);
            }

            assertEquals(slave, cluster.master());
            workload.finishAndCheck();
            assertEquals(List.of(), Send.failed(workload.sends()), cluster::describe);
        }
    }
}
