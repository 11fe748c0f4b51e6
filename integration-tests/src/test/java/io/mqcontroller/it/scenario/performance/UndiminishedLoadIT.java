package io.mqcontroller.it.scenario.performance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Headroom;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.recovery.CpuUsage;
import io.mqcontroller.it.recovery.Disruption;
import io.mqcontroller.it.recovery.RecoveryMeter;
import io.mqcontroller.it.recovery.Requirement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes an application that never backs off through each change of master, on a secured cluster with the recommended settings. */
@NullMarked
@Tag("exclusive")
class UndiminishedLoadIT {
    private static final int RATE = Integer.getInteger("load.rate", Requirement.MODERATE_RATE);
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(Long.getLong("load.settleSeconds", 60));

    /** Shorter than the route refresh, which can end an overload by chance. */
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(20);

    private enum Change {
        SWITCHOVER,
        GRACEFUL_STOP,
        KILL,
        HANG;

        boolean isPlanned() {
            return this == SWITCHOVER || this == GRACEFUL_STOP;
        }
    }

    private final List<String> violations = new ArrayList<>();
    private final List<String> withoutVerdict = new ArrayList<>();

    @Test
    void noChangeOfMasterBecomesAnOutage() {
        TestCluster.Builder builder = ReferenceCluster.recommended()
                .launcherJvms()
                .controllers(1)
                // Each change stands for an isolated fault, not for a flapping group.
                .controllerKey("flappingBackoffMaxSeconds", "0");
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(builder);
                RecoveryMeter load = loadOn(cluster)) {
            // Loading mqctl takes seconds of CPU time, which would count against the switchover.
            cluster.mqctl("group", "list");
            for (Change change : Change.values()) {
                run(change, cluster, load);
            }
            assertEquals(List.of(), load.finishAndFindLost(), "acknowledged and lost");
        }
        assertEquals(List.of(), violations);
        assumeTrue(withoutVerdict.isEmpty(), withoutVerdict::toString);
    }

    private static RecoveryMeter loadOn(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        return new RecoveryMeter(
                new DriverLauncher(servers.folder(), servers.nameServer().address(), cluster.adminClientOptions()),
                "undiminished",
                servers.brokers(),
                new RecoveryMeter.Clients(Checkout.NEWEST_RELEASE, RATE, RecoveryMeter.CALLERS, Map.of()));
    }

    private void run(Change change, ReferenceCluster cluster, RecoveryMeter load) {
        cluster.servers().heal();
        load.ensureSteady();
        CpuUsage.awaitSettledCompilers(SETTLE_LIMIT);
        Headroom headroom = Headroom.await(SETTLE_LIMIT);
        Broker master = cluster.servers().master();
        load.routeTo(master, Client.DEFAULT_ROUTE_REFRESH_MS);

        long eventMs = System.currentTimeMillis();
        cause(change, cluster, master);
        Disruption seen = load.disruptionSince(eventMs, load.awaitRecovery(eventMs, RECOVERY_LIMIT), List.of());

        String result = change + ": " + seen + " " + seen.failures() + "; before: " + headroom;
        System.out.println(result);
        if (!headroom.isEnough()) {
            withoutVerdict.add(result);
        } else if (!seen.recovered() || change.isPlanned() && seen.failedSends() > 0) {
            violations.add(result);
        }
        if (!seen.recovered()) {
            load.close();
        }
        // The former master restarts, so that each promotion is the first of its process.
        master.process().kill();
        cluster.awaitContinuesWithout(master);
    }

    private static void cause(Change change, ReferenceCluster cluster, Broker master) {
        switch (change) {
            case SWITCHOVER ->
                cluster.mqctl("group", "switchover", cluster.servers().groupName());
            case GRACEFUL_STOP -> master.process().terminate(60);
            case KILL -> master.process().kill();
            case HANG -> master.process().freeze();
        }
        if (change != Change.SWITCHOVER) {
            cluster.awaitContinuesWithout(master);
        }
    }
}
