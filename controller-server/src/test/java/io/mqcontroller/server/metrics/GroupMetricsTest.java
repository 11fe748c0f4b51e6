package io.mqcontroller.server.metrics;

import static io.mqcontroller.server.metrics.GroupMetrics.MAX_GROUPS;
import static io.mqcontroller.server.metrics.Views.group;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ClusterTotals;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.server.http.HttpPage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupMetricsTest {
    private static final String GROUP = "{broker_name=\"g\",cluster=\"c\"";
    private static final String SLAVE = "{broker_id=\"2\",broker_name=\"g\",cluster=\"c\"";
    private static final String MASTER =
            "master: 1 sync_state_set: [1, 2, 3] replicas { broker_id: 1 address: 'h1:10911' alive: true } ";
    private static final String HEALTHY = MASTER + """
            replicas { broker_id: 2 alive: true state: 'RUNNING' can_take_over: true lag { ms: 3200 bytes: 4096 messages: 12 source: CONNECTED } }
            """;
    private static final String LOSS = """
            lost { counted_messages: 300 bytes: 6500 } losses { state: 'HARMLESS' } losses { state: 'OPEN' } losses { state: 'OPEN' }
            """;
    private static final ClusterTotals TOTALS =
            new ClusterTotals(9, 7, 5, 1, 6, 2, 4, 1, 2, 3, 1, 3, 1, 8, 4_500, 3_200, 4_096, 1_500);

    private Metrics metrics;
    private ControllerView view = ControllerView.EMPTY;
    private boolean leads = true;
    private long ageMs = 1_000;

    @BeforeEach
    void create(@TempDir Path folder) {
        metrics = new Metrics("1.2.3", folder);
    }

    @AfterEach
    void close() {
        metrics.close();
    }

    private void export(boolean perBroker, boolean apacheNames, List<GroupStatus> groups) {
        view = Views.of(true, TOTALS, groups);
        Optional<ApacheMetrics> apache =
                apacheNames ? Optional.of(new ApacheMetrics(metrics, "demo", "n0", "h:9877")) : Optional.empty();
        GroupMetrics.register(metrics, () -> view, () -> ageMs, () -> leads, perBroker, apache);
    }

    private void export(String fields) {
        export(false, false, List.of(group("g", fields)));
    }

    @Test
    void aHealthyGroupHasItsMasterItsLiveMembersAndTheMetricsOfRocketMqsGuides() {
        export(HEALTHY + "replicas { broker_id: 3 state: 'DEAD' }");

        assertSeries(
                "mqcontroller_group_master",
                "{address=\"h1:10911\",broker_id=\"1\",broker_name=\"g\",cluster=\"c\"} 1.0");
        assertSeries("mqcontroller_group_in_sync_replicas", GROUP + "} 2.0");
        assertSeries("rocketmq_ha_time_diff", SLAVE + ",role=\"slave\"} 3200.0");
        assertSeries("rocketmq_ha_unsync_messages", SLAVE + ",role=\"slave\"} 12.0");
        assertSeries(
                "rocketmq_broker_status",
                SLAVE + ",role=\"slave\",status=\"RUNNING\"} 1.0",
                SLAVE.replace('2', '3') + ",role=\"slave\",status=\"DEAD\"} 1.0");
        assertSeries("mqcontroller_broker_groups_omitted", " 0.0");
        assertSeries("mqcontroller_slave_lag_seconds");
        assertSeries("active_broker_num");
    }

    @Test
    void theKeysAddTheirMetrics() {
        export(true, true, List.of(group("g", HEALTHY + "replicas { broker_id: 3 }")));

        assertSeries("mqcontroller_slave_lag_seconds", SLAVE + "} 3.2");
        assertSeries("mqcontroller_slave_lag_bytes", SLAVE + "} 4096.0");
        assertSeries("mqcontroller_slave_connected", SLAVE + "} 1.0");
        assertSeries(
                "active_broker_num",
                "{address=\"h:9877\",broker_set=\"g\",cluster=\"c\",group=\"demo\",otel_scope_name=\"controller\",peer_id=\"n0\"} 2.0");
    }

    @Test
    void aLagThatIsNotKnownIsNoNumberAndHasNoSeries() {
        export(true, false, List.of());
        view = Views.of(
                true,
                ClusterTotals.NONE,
                List.of(
                        group(
                                "g",
                                MASTER
                                        + "replicas { broker_id: 2 lag { ms: 3200 source: HEARTBEATS } } replicas { broker_id: 3 }")));

        assertSeries("mqcontroller_slave_lag_max_seconds", " NaN");
        assertSeries("mqcontroller_slave_lag_bytes_max", " NaN");
        assertSeries("mqcontroller_slave_lag_seconds", SLAVE + "} 3.2");
        assertSeries("rocketmq_ha_time_diff", SLAVE + ",role=\"slave\"} 3200.0");
        assertSeries("mqcontroller_slave_connected");
        assertSeries("rocketmq_ha_unsync_messages");
    }

    @Test
    void theTotalsAreInBaseUnits() {
        export(HEALTHY);

        List<String> lines = metrics.text().lines().toList();
        """
        broker_groups 1.0
        replicas 9.0
        replicas_alive 7.0
        replicas_with_agent 5.0
        broker_groups_mixed 1.0
        masters_missing 6.0
        broker_groups_paused 2.0
        broker_groups_flapping 4.0
        isr_size_min 1.0
        agents_master 2.0
        agents_slave 3.0
        agents_fenced 1.0
        slaves_connected 3.0
        slaves_disconnected 1.0
        slaves_copying 8.0
        heartbeat_lag_max_seconds 4.5
        slave_lag_max_seconds 3.2
        slave_lag_bytes_max 4096.0
        agent_lease_remaining_min_seconds 1.5
        """.lines().forEach(line -> assertTrue(lines.contains("mqcontroller_" + line), line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a follower", "a deposed leader", "an old view"})
    void onlyReplicatedFactsAreExportedBy(String who) {
        List<GroupStatus> groups =
                List.of(group("g", HEALTHY + LOSS + "survives { failure: 'CRASH' writes { verdict: 'YES' } }"));
        export(true, true, groups);
        view = Views.of(!who.equals("a follower"), TOTALS, groups);
        leads = !who.equals("a deposed leader");
        ageMs = who.equals("an old view") ? 6_000 : 0;

        assertEquals(
                List.of(
                        "mqcontroller_lost_bytes" + GROUP + "} 6500.0",
                        "mqcontroller_lost_messages" + GROUP + "} 300.0",
                        "mqcontroller_message_losses" + GROUP + "} 2.0"),
                metrics.text()
                        .lines()
                        .filter(line -> line.contains("=\"g\""))
                        .sorted()
                        .toList());
        assertSeries("mqcontroller_broker_groups_with_loss", " 1.0");
        assertSeries("mqcontroller_broker_groups_paused", " 2.0");
        assertSeries("mqcontroller_broker_groups_keeping_writes");
        for (String live :
                List.of("masters_missing", "replicas_alive", "heartbeat_lag_max_seconds", "broker_groups_flapping")) {
            assertSeries("mqcontroller_" + live, " NaN");
        }
    }

    @Test
    void aClosedLossHasNoSeries() {
        export(HEALTHY + "losses { state: 'DISMISSED' }");

        assertSeries("mqcontroller_message_losses");
        assertSeries("mqcontroller_broker_groups_with_loss", " 0.0");
    }

    @Test
    void aLossHidesNoProblemOfTheReplicas() {
        export(MASTER + """
                problem { code: 'MESSAGES_LOST' severity: 'critical' } replica_problem { code: 'REPLICA_UNFIT' severity: 'info' }
                replicas { broker_id: 2 alive: true rejected_copies: 'h9:10911' }
                """);

        assertSeries(
                "mqcontroller_group_problem",
                GROUP + ",reason=\"MESSAGES_LOST\",severity=\"critical\"} 1.0",
                GROUP + ",reason=\"REPLICA_UNFIT\",severity=\"info\"} 1.0");
        assertSeries(
                "mqcontroller_replica_problem",
                SLAVE + ",reason=\"IDENTITY_CONFLICT\"} 1.0",
                SLAVE + ",reason=\"UNFIT\"} 1.0");
    }

    @Test
    void eachWarningAboutARiskIsOneSeriesAndAMissingAnswerIsUnknown() {
        export("""
                risks { code: 'SETTINGS_DIFFER' severity: 'warning' text: 'a' } risks { code: 'SETTINGS_DIFFER' severity: 'warning' text: 'b' }
                risks { code: 'CLIENT_PAUSE' severity: 'info' }
                survives { failure: 'CRASH' messages { verdict: 'YES' } }
                """);

        String crash = "{failure=\"CRASH\",verdict=";
        assertSeries("mqcontroller_group_risk", GROUP + ",reason=\"SETTINGS_DIFFER\"} 1.0");
        assertSeries(
                "mqcontroller_broker_groups_keeping_messages",
                crash + "\"no\"} 0.0",
                crash + "\"unknown\"} 0.0",
                crash + "\"yes\"} 1.0");
        assertSeries(
                "mqcontroller_broker_groups_keeping_writes",
                crash + "\"no\"} 0.0",
                crash + "\"unknown\"} 1.0",
                crash + "\"yes\"} 0.0");
    }

    @Test
    void measurementsAreSummedOverTheReplicasAndEndWithTheirReports() {
        export("""
                master: 1
                replicas { broker_id: 1 health { dropped { count: 1 } overdue { popped_ms: 40000 } recent_pulls { rejected: 30 } recent_sends { late: 5 } } }
                replicas { broker_id: 2 health { dropped { count: 2 } retention_hold { bytes: 4096 until_wall_ms: 9000 } recent_sends { late: 15 } } }
                """);

        assertTrue(series("mqcontroller_group_overdue_seconds").contains(GROUP + ",kind=\"popped\"} 40.0"));
        assertTrue(series("mqcontroller_group_pull_rate").contains(GROUP + ",outcome=\"rejected\"} 3.0"));
        assertTrue(series("mqcontroller_group_send_rate").contains(GROUP + ",outcome=\"late\"} 2.0"));
        assertSeries("mqcontroller_group_dropped_messages", GROUP + "} 3.0");
        assertSeries("mqcontroller_group_retention_hold_bytes", GROUP + "} 4096.0");
        assertSeries("mqcontroller_group_retention_hold_until_seconds", GROUP + "} 9.0");

        view = Views.of(true, TOTALS, List.of(group("g", HEALTHY)));
        assertSeries("mqcontroller_group_dropped_messages");
        assertSeries("mqcontroller_group_send_rate");
    }

    @Test
    void aRepairedLogKeepsItsSeriesForAnHour() {
        export("""
                replicas { broker_id: 2 log_comparison { state: LOG_COMPARED differences: 3 difference_ms_ago: 3599000 } }
                replicas { broker_id: 3 log_comparison { state: LOG_COMPARED differences: 4 difference_ms_ago: 3600000 } }
                """);

        assertSeries("mqcontroller_log_differences", SLAVE + "} 3.0");
        assertSeries("mqcontroller_log_damaged", SLAVE + "} 0.0");
    }

    @Test
    void onlyTheCertificateThatExpiresFirstHasASeries() {
        String replicas =
                "replicas { broker_id: 1 } replicas { broker_id: 2 certificate_expiry_ms: 5 } replicas { broker_id: 3 certificate_expiry_ms: 6 }";
        export(false, false, List.of(group("g", replicas), group("h", replicas)));

        List<String> series = series("mqcontroller_broker_certificate_expiry_seconds");
        assertEquals(1, series.size(), series::toString);
        assertTrue(series.getFirst().startsWith(SLAVE + "} -"), series::toString);
    }

    @Test
    void troubledAndLaggingGroupsDisplaceTheLastHealthyOnes() {
        List<GroupStatus> groups = many("a", MAX_GROUPS, HEALTHY);
        groups.add(group("y", HEALTHY + "problem { code: 'REPLICA_DEAD' severity: 'info' }"));
        groups.add(
                group("z", MASTER + "replicas { broker_id: 2 alive: true rough_lag { ms: 4000 } lag { ms: 4500 } }"));
        export(false, false, groups);

        String lags = series("rocketmq_ha_time_diff").toString();
        assertEquals(MAX_GROUPS, series("mqcontroller_group_master").size());
        assertTrue(lags.contains("\"y\"") && lags.contains("\"z\"") && lags.contains("\"a0497\""));
        assertFalse(lags.contains("\"a0498\""));
        assertSeries("mqcontroller_broker_groups_omitted", " 2.0");
    }

    @Test
    void manyGroupsWithOneProblemSilenceNoOtherAlert() {
        List<GroupStatus> groups = many("a", MAX_GROUPS + 10, "problem { code: 'NO_MASTER' severity: 'critical' }");
        groups.add(group("g", LOSS + """
                replica_problem { code: 'SENDS_FAIL' severity: 'critical' }
                problem { code: 'SENDS_FAIL' severity: 'critical' } risks { code: 'COMPANION_NOT_READY' severity: 'warning' }
                replicas { broker_id: 2 log_comparison { differences: 1 difference_ms_ago: 1 } }
                """));
        export(false, false, groups);

        List<String> problems = series("mqcontroller_group_problem");
        assertEquals(MAX_GROUPS + 1, problems.size());
        assertTrue(problems.contains(GROUP + ",reason=\"SENDS_FAIL\",severity=\"critical\"} 1.0"));
        assertSeries("mqcontroller_group_risk", GROUP + ",reason=\"COMPANION_NOT_READY\"} 1.0");
        assertSeries("mqcontroller_message_losses", GROUP + "} 2.0");
        assertSeries("mqcontroller_log_differences", SLAVE + "} 1.0");
    }

    @Test
    void theKeysLiftTheBoundOnlyForTheirMetrics() {
        export(true, true, many("a", MAX_GROUPS + 1, HEALTHY));

        for (String lifted : List.of("rocketmq_broker_status", "active_broker_num", "mqcontroller_slave_connected")) {
            assertEquals(MAX_GROUPS + 1, series(lifted).size(), lifted);
        }
        assertEquals(MAX_GROUPS, series("mqcontroller_group_master").size());
    }

    @Test
    void aNameWithQuotesAndChineseIsValidInOpenMetricsToo() {
        export(
                false,
                false,
                List.of(GroupStatus.newBuilder()
                        .setGroup(GroupName.newBuilder().setCluster("集群").setBrokerName("a\"b\\"))
                        .build()));

        byte[] page = metrics.page()
                .answer(new HttpPage.Query("application/openmetrics-text", false))
                .body();
        String text = new String(page, StandardCharsets.UTF_8);
        assertTrue(
                text.contains("mqcontroller_group_in_sync_replicas{broker_name=\"a\\\"b\\\\\",cluster=\"集群\"} 0.0\n"),
                text);
        assertTrue(text.endsWith("# EOF\n"));
    }

    private static List<GroupStatus> many(String prefix, int count, String fields) {
        GroupStatus template = group("", fields);
        return new ArrayList<>(IntStream.range(0, count)
                .mapToObj(i -> template.toBuilder()
                        .setGroup(template.getGroup().toBuilder().setBrokerName(prefix + "%04d".formatted(i)))
                        .build())
                .toList());
    }

    private void assertSeries(String name, String... expected) {
        assertEquals(List.of(expected), series(name), name);
    }

    /** The labels and values of a metric. */
    private List<String> series(String name) {
        return metrics.text()
                .lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .map(line -> line.substring(name.length()))
                .sorted()
                .toList();
    }
}
