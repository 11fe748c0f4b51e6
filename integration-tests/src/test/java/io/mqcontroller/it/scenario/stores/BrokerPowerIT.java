package io.mqcontroller.it.scenario.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Disks;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.raft.process.Strace;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Machines lose their power soon after their brokers got a role, and come back. RocketMQ writes small files without syncing them, so
 * what is left of those may be empty.
 */
@Tag("network")
class BrokerPowerIT {
    @Test
    void brokersComeBackByThemselves() {
        TestCluster cluster = TestCluster.of("power")
                .longTimeouts()
                .controllers(1)
                .agents(2)
                // The cuts then also take pages of the commit log.
                .brokerKey("flushDiskType", "ASYNC_FLUSH")
                .prepare();
        try (cluster;
                Disks disks = new Disks()) {
            cluster.brokers().forEach(broker -> disks.mountAt(broker.store()));
            cluster.heal();
            try (Load workload = Load.start(cluster)) {
                Broker master = cluster.master();
                disks.cutPower(master.store(), master.processes());
                workload.awaitMore(50);
                disks.restorePower(master.store());
                master.start();
                cluster.awaitAllInSync();
                workload.finishAndCheck();
            }

            GroupView before = cluster.awaitAllInSync();
            cluster.brokers().forEach(broker -> disks.cutPower(broker.store(), broker.processes()));
            cluster.brokers().forEach(broker -> disks.restorePower(broker.store()));
            cluster.heal();
            GroupView after = cluster.awaitAllInSync();
            assertTrue(after.masterEpoch() > before.masterEpoch(), after::toString);
            cluster.brokers().forEach(Broker::close);
        }
    }

    /** The slave has the slower disk. It is back first, and is elected: what only the old master has is cut off then. */
    @Test
    @Tag("strace")
    void withSyncFlushAGroupThatLosesItsPowerLosesNoMessage() throws IOException {
        TestCluster cluster = TestCluster.of("power-sync")
                .longTimeouts()
                .controllers(1)
                .agents(2)
                .prepare();
        try (cluster;
                Disks disks = new Disks()) {
            cluster.brokers().forEach(broker -> disks.mountAt(broker.store()));
            cluster.heal();
            Broker master = cluster.master();
            Broker slave = cluster.brokers().get(1 - cluster.brokers().indexOf(master));
            long slaveId = slave.id().orElseThrow();
            try (Load load = Load.start(cluster, Client.patientDirect())) {
                Strace slowDisk = Strace.attachToMappedSyncs(slave.process().pid(), "delay_enter=300ms:when=1+");
                try (slowDisk) {
                    load.awaitMore(20);
                    cluster.controllers().killAll();
                    disks.cutPower(slave.store(), slave.processes());
                    disks.cutPower(master.store(), master.processes());
                }
                load.stopSending();

                cluster.brokers().forEach(broker -> disks.restorePower(broker.store()));
                cluster.controllers().startAll();
                slave.start();
                cluster.awaitGroup("the slave is elected", 90, view -> view.isMaster(slaveId));
                cluster.heal();
                load.finishAndCheck();
            } finally {
                cluster.brokers().forEach(Broker::close);
            }
        }
    }

    /** It stays master, for there is no other; and this release passes over a flush that fails. */
    @Test
    void aMasterThatKnowsOfItsFailedDiskAcknowledgesNothing() {
        TestCluster cluster = TestCluster.of("failed-disk")
                .longTimeouts()
                .controllers(1)
                .version("5.3.3")
                .brokers(1)
                .agents(1)
                // A sync would notice the failed disk by itself.
                .brokerKey("flushDiskType", "ASYNC_FLUSH")
                .prepare();
        try (cluster;
                Disks disks = new Disks()) {
            Broker master = cluster.brokers().get(0);
            disks.mountAt(master.store());
            cluster.heal();
            List<ProcessHandle> processes = master.processes();
            try (Load load = Load.start(cluster, Client.patientDirect())) {
                disks.fail(master.store());
                cluster.await("it has noticed", 30, () -> master.hasLogged("its store cannot be written"));
                long noticedMs = System.currentTimeMillis();
                List<Send> later = cluster.await(
                        "more sends are answered",
                        60,
                        () -> load.sends().stream()
                                .filter(send -> send.startMs() > noticedMs)
                                .toList(),
                        sends -> sends.size() >= 200);
                assertEquals(
                        List.of(), later.stream().filter(Send::isAcknowledged).toList());
            } finally {
                Disks.kill(processes);
            }
        }
    }
}
