package io.mqcontroller.it.scenario.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.CommitLog;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fails over in an epoch without messages. The stores are new, because a master of an old one writes its pending messages immediately. */
@NullMarked
@Tag("exclusive")
class EmptyEpochIT extends ClusterScenario {
    EmptyEpochIT() {
        super(TestCluster.of("empty-epoch")
                .emptyStores()
                .agents(2)
                .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                .brokerKey("haMaxTimeSlaveNotCatchup", "4000"));
    }

    /**
     * The new master knows of the old one's epoch, but has taken in no message of it when the old one dies, so that its own epoch
     * begins at the same offset. Whatever the old one holds of its epoch nobody acknowledged. RocketMQ's own epoch file leaves the
     * new epoch out, and the old master keeps what is nobody's.
     */
    @Test
    void whatOnlyTheDeadMasterHeldIsCutOffWhenItIsBack() {
        try (Load load = Load.start(cluster, Client.patientDirect())) {
            load.stopSending();
        }
        GroupView first = cluster.awaitAllInSync();
        cluster.master().process().kill();
        cluster.awaitGroup(
                "another epoch begins",
                60,
                view -> view.masterEpoch() > first.masterEpoch()
                        && view.master().isPresent());
        cluster.heal();
        GroupView before = cluster.awaitAllInSync();
        Broker master = cluster.master();
        Broker slave = cluster.brokers().stream()
                .filter(broker -> broker != master)
                .findFirst()
                .orElseThrow();
        List<String> addresses = List.of(master.address(), slave.address());
        TestTopic.of(cluster, "tail").create(4, addresses);
        long epochStart = master.commitLog().end();
        String epoch = before.masterEpoch() + "-" + epochStart;
        cluster.await(
                "both know of the epoch, with no message in it",
                30,
                () -> master.lastEpoch().equals(epoch) && slave.lastEpoch().equals(epoch));
        slave.process().freeze();
        try (Load client = Load.start(
                TestTopic.of(cluster, "tail"), Client.direct(100, 10_000).to(addresses))) {
            cluster.await(
                    "the master holds what the slave does not",
                    30,
                    () -> master.commitLog().end() > epochStart + 1_000);
            master.process().kill();
            // Thawed, it would read from its socket what the master had sent before.
            slave.process().kill();
            slave.start();
            cluster.awaitGroup(
                    "the slave is master",
                    60,
                    view -> view.masterEpoch() > before.masterEpoch()
                            && view.master().isPresent()
                            && !view.isMaster(before.master().orElseThrow()));
            cluster.await("it acknowledges", 30, () -> client.acknowledgedSince(slave, 0) > 0);
            cluster.heal();
            client.stop();
        }
        CommitLog old = master.commitLog();
        CommitLog successor = slave.commitLog();
        cluster.await("both logs end at the same offset", 30, () -> old.end() == successor.end());
        assertEquals(successor.end(), old.firstDifference(successor, successor.end()), cluster.describe());
    }
}
