package io.mqcontroller.it.scenario.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fixtures.NetworkScenario;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Breaks the replication links of a group with the recommended settings. No test waits for {@code haMaxTimeSlaveNotCatchup}. */
@NullMarked
@Tag("exclusive")
class RecommendedPartitionIT extends NetworkScenario {
    RecommendedPartitionIT() {
        super(TestCluster.of("recommended-partition")
                .recommended()
                .controllers(1)
                .brokerKey("haMaxTimeSlaveNotCatchup", "600000"));
    }

    @Test
    void aPartitionedSlaveFailsNoSendAndRejoins() {
        try (Load workload = Load.start(cluster, Client.producer(100, 30_000))) {
            GroupView before = cluster.awaitAllInSync();
            Broker slave = other(cluster.master());
            int sentBefore = workload.sends().size();

            network.cut(slave.host(), cluster.master().host());
            cluster.awaitGroup(
                    "the slave is evicted",
                    30,
                    view -> !view.inSync().contains(slave.id().orElseThrow()));
            workload.awaitMore(100);
            assertEquals(
                    List.of(),
                    workload.sends().stream()
                            .skip(sentBefore)
                            .filter(send -> !send.isAcknowledged())
                            .toList());

            network.heal();
            assertEquals(before.masterEpoch(), cluster.awaitAllInSync().masterEpoch());
            workload.finishAndCheck();
        }
    }

    @Test
    void theSlavesContinueWithoutAMasterThatTheyCannotReach() {
        try (Load workload = Load.start(cluster)) {
            GroupView before = cluster.awaitAllInSync();
            Broker old = cluster.master();

            network.cut(
                    old.host(),
                    cluster.brokers().stream()
                            .filter(broker -> broker != old)
                            .map(Broker::host)
                            .toList());
            cluster.awaitGroup(
                    "the slaves form the SyncStateSet",
                    30,
                    view -> view.inSync().size() == 2
                            && !view.inSync().contains(old.id().orElseThrow()));
            workload.awaitMore(100);

            network.heal();
            assertEquals(before.masterEpoch() + 1, cluster.awaitAllInSync().masterEpoch());
            workload.finishAndCheck();
        }
    }
}
