package io.mqcontroller.it.scenario.disasters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.DelayLine;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fault.WallClocks;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Wall clocks jump and packets come late under brokers with the agent: neither causes an election, or loses a message. */
@Tag("network")
@Tag("exclusive")
class ClocksAndDelaysIT {
    /** Three seconds of sends: longer than a lease, or an election timeout. */
    private static final int SENDS = 300;

    private final TestCluster.Builder builder = TestCluster.of("clocks").agents(2);

    @Test
    void clocksThatJumpCauseNoElectionAndHinderNone() {
        try (Network network = Network.open();
                WallClocks clocks = new WallClocks();
                TestCluster cluster =
                        builder.placement(clocks.on(network.hostForEach())).start();
                Load workload = Load.start(cluster)) {
            Roles before = Roles.in(cluster);
            for (Host host : leaderAndBrokers(cluster)) {
                for (Duration offset : List.of(Duration.ofHours(1), Duration.ofDays(-1), Duration.ZERO)) {
                    clocks.set(host, offset);
                    workload.awaitMore(SENDS);
                    assertEquals(
                            before, Roles.in(cluster), () -> host.name() + " by " + offset + "\n" + cluster.describe());
                }
            }

            // It comes back to a store from its future, and is master of it in the end.
            clocks.set(cluster.master().host(), Duration.ofDays(-1));
            for (int i = 0; i < 2; i++) {
                workload.awaitMore(SENDS);
                Failover failover = new Failover(cluster, Fault.KILLED);
                failover.strike(() -> {});
                failover.awaitElection(60);
                failover.heal(120);
            }
            workload.finishAndCheck();
        }
    }

    @Test
    void everyMessageIsDeliveredAfterAMasterWhoseClockWasAhead() {
        try (Network network = Network.open();
                WallClocks clocks = new WallClocks();
                TestCluster cluster = ShortTimers.brokers(builder)
                        .controllers(1)
                        .placement(clocks.on(network.hostForEach()))
                        .start();
                ReferenceApplication later = ReferenceApplication.start(cluster, "later", ShortTimers.CLIENTS)) {
            clocks.set(cluster.master().host(), Duration.ofHours(1));
            later.awaitAcknowledged(MessageKind.TIMED, 20);

            AgentFailover.killMaster(cluster);

            later.awaitAcknowledged(MessageKind.TIMED, 10);
            later.awaitAllDelivered();
        }
    }

    @Test
    void latePacketsCauseNoElection() {
        try (Network network = Network.open();
                TestCluster cluster = builder.placement(network.hostForEach()).start();
                Load workload = Load.start(cluster)) {
            Roles before = Roles.in(cluster);
            for (Host host : leaderAndBrokers(cluster)) {
                DelayLine line = network.delay(host, 60, 40);
                try {
                    // Each send waits for a broker's packets, and none for the leader's.
                    workload.awaitMore(host.equals(before.leader().host()) ? 3 * SENDS : SENDS / 6);
                } finally {
                    line.close();
                }
                assertEquals(before, Roles.in(cluster), () -> host.name() + "\n" + cluster.describe());
            }
            workload.finishAndCheck();
        }
    }

    private static List<Host> leaderAndBrokers(TestCluster cluster) {
        List<Host> hosts =
                new ArrayList<>(List.of(cluster.controllers().awaitLeader().host()));
        cluster.brokers().forEach(broker -> hosts.add(broker.host()));
        return hosts;
    }

    private record Roles(ControllerNode leader, long masterEpoch) {
        static Roles in(TestCluster cluster) {
            return new Roles(
                    cluster.controllers().awaitLeader(),
                    cluster.awaitAllInSync().masterEpoch());
        }
    }
}
