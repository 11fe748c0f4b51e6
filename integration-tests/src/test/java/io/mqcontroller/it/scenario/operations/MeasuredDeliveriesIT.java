package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.operator.AdminSession;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Stalls a master's services and closes it for reads, while every send succeeds. */
@NullMarked
class MeasuredDeliveriesIT {
    @Test
    void failingDeliveriesAreReportedButAbsentClientsAreNot() {
        try (ReferenceCluster cluster =
                        ReferenceCluster.startUnsecured(ShortTimers.brokers(ReferenceCluster.recommended()
                                .controllers(1)
                                .longTimeouts()
                                .emptyStores()));
                AdminSession admin = cluster.mqadmin()) {
            try (ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
                application.awaitEachKind();
                awaitReport(cluster, " is ok", "in the last 10 s: [1-9]\\d* served, 0 rejected");
                stallServices(cluster, admin);
                application.awaitFlow();
                rejectPulls(cluster, admin);
                application.awaitAcknowledged(MessageKind.CHECKED, 3);
            }

            // An absent producer still gets a minute to return, which is longer than a delivery may be overdue.
            configure(cluster, admin, "transactionCheckMax", 1);
            awaitReport(cluster, " is ok");
            cluster.servers().await("an open transaction is discarded", 180, () -> describe(cluster), report -> {
                assertFalse(report.contains("overdue") || report.contains("rejects most"), report);
                return report.contains("had no outcome after its last check");
            });
            assertTrue(cluster.mqctl("health").startsWith("ok"));
        }
    }

    private static void stallServices(ReferenceCluster cluster, AdminSession admin) {
        configure(cluster, admin, "reviveInterval", 3_600_000);
        // A stopped timer passes no more checkpoints on.
        awaitReport(cluster, "have been waiting: .*popped [1-5]\\d\\.");
        configure(cluster, admin, "timerStopEnqueue", true);
        awaitReport(cluster, "has overdue deliveries", "have been waiting: timed .*popped ");
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> cluster.mqctl(1, "health"));

        cluster.mqctl(
                "group",
                "switchover",
                cluster.servers().groupName(),
                "--to=" + cluster.slaves().get(0).id().orElseThrow());
        awaitReport(cluster, " is ok");
    }

    private static void rejectPulls(ReferenceCluster cluster, AdminSession admin) {
        configure(cluster, admin, "brokerPermission", 2);
        awaitReport(cluster, "rejects most pulls and pops", "were rejected, the last because: .* is forbidden");
        configure(cluster, admin, "brokerPermission", 6);
        awaitReport(cluster, " is ok");
    }

    private static void configure(ReferenceCluster cluster, AdminSession admin, String key, Object value) {
        admin.run("updateBrokerConfig", "-b", cluster.servers().master().address(), "-k", key, "-v", value.toString());
    }

    private static void awaitReport(ReferenceCluster cluster, String... patterns) {
        List<String> all = List.of(patterns);
        cluster.servers()
                .await(
                        "the report matches " + all,
                        60,
                        () -> describe(cluster),
                        report -> all.stream()
                                .allMatch(pattern ->
                                        Pattern.compile(pattern).matcher(report).find()));
    }

    private static String describe(ReferenceCluster cluster) {
        return cluster.mqctl("group", "describe", cluster.servers().groupName());
    }
}
