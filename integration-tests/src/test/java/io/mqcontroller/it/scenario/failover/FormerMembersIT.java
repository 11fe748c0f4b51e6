package io.mqcontroller.it.scenario.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.operator.AdminSession;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Brings a secured, busy group back from below its minimum without an unclean election, unless that would undo a change. */
@NullMarked
@Tag("network")
@Tag("exclusive")
class FormerMembersIT {

    /** Leaves the cores to the brokers that start. */
    private static final List<String> LOW_RATE = List.of("-Dit.slowdown=5");

    @Test
    void aFormerMemberReplacesAnUnreachableOrLostMaster() {
        try (Network network = Network.open();
                ReferenceCluster cluster = ReferenceCluster.startSecured(ReferenceCluster.recommended()
                        .controllers(1)
                        .longTimeouts()
                        .placement(network.hostForEach()))) {
            try (ReferenceApplication application = cluster.startApplication("shop", LOW_RATE)) {
                application.awaitBalanced();
                failOverToUnreachableSlaves(cluster, network);
                application.awaitFlow();
                loseTheLoneMaster(cluster);
                application.awaitFlow();
                application.awaitAllDelivered();
            }
            assertFalse(describe(cluster).contains("has lost"), () -> describe(cluster));
            loseALoneMasterAfterAChange(cluster);
        }
    }

    private static void failOverToUnreachableSlaves(ReferenceCluster cluster, Network network) {
        TestCluster servers = cluster.servers();
        Broker old = servers.master();
        int epoch = servers.awaitAllInSync().masterEpoch();
        cluster.slaves()
                .forEach(slave -> servers.brokers().forEach(peer -> network.silence(slave.port() + 1, peer.host())));

        Fault.KILLED.strike(old);
        awaitReport(cluster, "still electable");
        old.start();

        assertEquals(epoch + 2, servers.awaitAllInSync(180).masterEpoch());
        assertEquals(old, servers.master());
        network.heal();
    }

    private static void loseTheLoneMaster(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        Broker master = servers.master();
        List<Broker> slaves = cluster.slaves();
        for (Broker slave : slaves) {
            Fault.KILLED.strike(slave);
            cluster.awaitContinuesWithout(slave);
        }
        long last = slaves.get(1).id().orElseThrow();
        awaitReport(cluster, "replica " + last + " is still electable");
        Fault.KILLED.strike(master);
        servers.controllers().killAll();
        servers.controllers().startAll();
        slaves.forEach(Broker::start);

        servers.awaitGroup(
                "the last slave is master, and the other has joined",
                180,
                view -> view.isMaster(last) && view.inSync().size() == 2);
    }

    private static void loseALoneMasterAfterAChange(ReferenceCluster cluster) {
        Broker master = cluster.servers().master();
        Broker slave =
                cluster.slaves().stream().filter(Broker::isRunning).findFirst().orElseThrow();
        Fault.KILLED.strike(slave);
        awaitReport(cluster, "still electable");
        try (AdminSession admin = cluster.mqadmin()) {
            assertTrue(admin.run("updateTopic", "-b", master.address(), "-t", "late")
                    .contains("success"));
        }
        Fault.KILLED.strike(master);
        slave.start();

        awaitReport(cluster, "would also undo the changes of topics");
        assertTrue(cluster.servers().group().orElseThrow().master().isEmpty());
    }

    private static void awaitReport(ReferenceCluster cluster, String text) {
        cluster.servers()
                .await("the report has '" + text + "'", 120, () -> describe(cluster), report -> report.contains(text));
    }

    private static String describe(ReferenceCluster cluster) {
        return cluster.mqctl("group", "describe", cluster.servers().groupName());
    }
}
