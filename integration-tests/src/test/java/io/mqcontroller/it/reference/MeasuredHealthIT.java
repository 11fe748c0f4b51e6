package io.mqcontroller.it.reference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.operator.AdminSession;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Causes faults that leave every process running and in sync, in a secured group. */
@NullMarked
@Tag("network")
class MeasuredHealthIT {
    @Test
    void eachFaultIsReportedWithItsReasonUntilItEnds() {
        try (Network network = Network.open();
                ReferenceCluster cluster = ReferenceCluster.startSecured(ReferenceCluster.recommended()
                        .controllers(1)
                        .longTimeouts()
                        .placement(network.hostForEach()));
                AdminSession admin = cluster.mqadmin()) {
            String group = cluster.servers().groupName();
            Broker master = cluster.servers().master();
            Broker slave = cluster.slaves().get(0);
            String to = "--to=" + slave.id().orElseThrow();
            awaitReport(cluster, " is ok");

            network.silence(slave.port() + 1, master.host());
            assertTrue(assertThrows(AssertionError.class, () -> cluster.mqctl("group", "switchover", group, to))
                    .toString()
                    .contains("Connect timed out"));
            awaitReport(cluster, ":" + (slave.port() + 1) + ": Connect timed out");
            network.heal();
            awaitReport(cluster, " is ok");

            configure(admin, slave, "brokerPermission", 4);
            awaitReport(cluster, "forbids writes");
            configure(admin, slave, "brokerPermission", 6);

            admin.run("wipeWritePerm", "-b", group);
            awaitReport(cluster, "its route is read-only");
            cluster.servers().nameServer().restartAs(master.release());
            awaitReport(cluster, " is ok");

            rejectAllSends(cluster, admin);
            assertEquals(master, cluster.servers().master());
            cluster.mqctl("group", "switchover", group, to);
        }
    }

    /** By a setting that the agent does not know. */
    private static void rejectAllSends(ReferenceCluster cluster, AdminSession admin) {
        Broker master = cluster.servers().master();
        try (ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
            application.awaitFlow();
            configure(admin, master, "startAcceptSendRequestTimeStamp", Long.MAX_VALUE);
            awaitReport(cluster, "fails most sends");
            awaitReport(cluster, "broker unable to service");
            configure(admin, master, "startAcceptSendRequestTimeStamp", 0);
            awaitReport(cluster, " is ok");
        }
    }

    private static void configure(AdminSession admin, Broker broker, String key, long value) {
        admin.run("updateBrokerConfig", "-b", broker.address(), "-k", key, "-v", Long.toString(value));
    }

    private static void awaitReport(ReferenceCluster cluster, String text) {
        cluster.servers()
                .await("the report has '" + text + "'", 60, () -> describe(cluster), report -> report.contains(text));
    }

    private static String describe(ReferenceCluster cluster) {
        return cluster.mqctl("group", "describe", cluster.servers().groupName());
    }
}
