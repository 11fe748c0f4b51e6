package io.mqcontroller.it.scenario.disasters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.ApplicationClient;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.process.Host;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Partitions the zone of the master, the leader and a name server from two others, in a secured cluster under the reference application. */
@NullMarked
@Tag("network")
@Tag("exclusive")
class LostZoneIT {
    /** Each way to the hub, which makes a round trip of 4 ms between two zones. */
    private static final int DELAY_MS = 1;

    @Test
    void theOtherZonesContinueWithoutALossOrAnOperator() {
        try (Network network = Network.open();
                ReferenceCluster cluster =
                        ReferenceCluster.startSecured(threeZones(network), LostZoneIT::startWithMasterInZoneA);
                ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
            TestCluster servers = cluster.servers();
            application.awaitBalanced();
            application.awaitEachKind();
            // The application's sends wait for their timeouts, so they do not show when the group accepts writes.
            ApplicationClient probe = new ApplicationClient(
                    network.hub().address(), cluster.admin("accessKey"), cluster.admin("secretKey"), cluster.sockets());
            servers.await(
                    "the probe has its topic",
                    30,
                    () -> probe.send(servers.master(), "before").code() == 0);
            awaitSurvivesLostZone(cluster);
            Host zone = network.host("a");
            moveRolesToZoneA(cluster);
            long beginMs = System.currentTimeMillis();
            application.awaitAcknowledged(MessageKind.SYNC, 20);
            servers.awaitAllInSync();
            List<Broker> others = cluster.slaves();
            assertEquals(zone, servers.master().host());
            assertEquals(zone, servers.controllers().awaitLeader().host());

            long struckMs = System.currentTimeMillis();
            network.unplug(zone);
            servers.await(
                    "another zone acknowledges a send",
                    60,
                    () -> probe.send(others.get(0), "after").code() == 0
                            || probe.send(others.get(1), "after").code() == 0);
            Report.line("zone lost at " + Instant.ofEpochMilli(struckMs) + ": the group accepts writes after "
                    + (System.currentTimeMillis() - struckMs) + " ms");
            application.awaitFlow();
            EventWindow window = new EventWindow("zone-lost", beginMs, struckMs, System.currentTimeMillis());

            network.heal();
            servers.awaitAllInSync();
            awaitSurvivesLostZone(cluster);
            application.awaitFlow();
            Checker checker = application.finish();
            Report.line(EventTable.of(checker.reports(List.of(window))) + cluster.mqctl("events"));
            assertEquals(
                    List.of(), checker.violations(Rule.LOST, Rule.REORDERED, Rule.HELD_CONCURRENTLY, Rule.PHANTOM));
            cluster.mqctl("group", "check", servers.groupName(), "--wait=1m");
        }
    }

    private static TestCluster.Builder threeZones(Network network) {
        TestCluster.Builder builder =
                ShortTimers.brokers(ReferenceCluster.recommended()).controllerKey("controllerZones", "n0:a;n1:b;n2:c");
        Map<String, Host> hosts = new HashMap<>();
        for (int i = 0; i < 3; i++) {
            Host zone = network.distantHost(List.of("a", "b", "c").get(i), DELAY_MS);
            hosts.put("n" + i, zone);
            hosts.put("broker-" + (i + 1), zone);
            builder.brokerKey(i + 1, "brokerZone", zone.name());
        }
        return builder.placement(process -> hosts.getOrDefault(process, network.hub()));
    }

    /** The successor then has its first promotion, which is the slowest. */
    private static void startWithMasterInZoneA(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        Broker first = servers.brokers().get(0);
        servers.controllers().startAll();
        cluster.addNameServer(first.host());
        first.start();
        servers.awaitGroup(
                "the first broker is master", 120, view -> view.master().isPresent());
        servers.heal();
    }

    private static void moveRolesToZoneA(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        if (!servers.controllers().awaitLeader().id().equals("n0")) {
            cluster.mqctl("node", "transfer", "n0");
        }
        cluster.mqctl("group", "check", servers.groupName(), "--wait=2m");
        cluster.mqctl("group", "switchover", servers.groupName(), "--to=1");
    }

    private static void awaitSurvivesLostZone(ReferenceCluster cluster) {
        cluster.servers()
                .await(
                        "the group would survive a lost zone",
                        60,
                        () -> cluster.mqctl(
                                "group", "describe", cluster.servers().groupName()),
                        text -> text.lines()
                                        .filter(line -> line.startsWith("keeps ") && line.endsWith("a lost zone: yes"))
                                        .count()
                                == 2);
    }
}
