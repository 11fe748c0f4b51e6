package io.mqcontroller.server.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.AgentsView;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.GroupDeliveries;
import io.mqcontroller.controller.api.GroupProblems;
import io.mqcontroller.controller.reports.ProblemReporter;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MessageLoss.State;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.SampleLosses;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.server.http.HttpPage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupProblemMetricsTest {
    private static final GroupKey GROUP = new GroupKey("c", "g");
    private static final String LABELS = "{broker_name=\"g\",cluster=\"c\"";

    private ClusterMetadata metadata = ClusterMetadata.EMPTY
            .replay(new MetadataRecord.GroupCreated(GROUP, 1, 0, 0))
            .replay(new MetadataRecord.GroupCreated(new GroupKey("c", "other"), 1, 0, 0));
    private GroupProblems problems = GroupProblems.NONE;
    private AgentsView agents = AgentsView.NONE;
    private boolean leading;
    private Metrics metrics;

    @BeforeEach
    void register(@TempDir Path folder) {
        metrics = new Metrics("1.2.3", folder);
        new GroupProblemMetrics(metrics, this::view, new ProblemReporter(this::view, group -> false, () -> 0));
    }

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void openLossesAreSummedAlsoWithoutALeaderUntilTheyAreClosed() {
        metadata = metadata.replay(new MetadataRecord.LossesChanged(
                GROUP,
                List.of(
                        SampleLosses.counted(State.HARMLESS),
                        SampleLosses.counted(State.OPEN),
                        SampleLosses.estimated())));
        assertEquals(List.of(LABELS + "} 2.0"), series("message_losses"));
        assertEquals(List.of(LABELS + "} 300.0"), series("lost_messages"));
        assertEquals(List.of(LABELS + "} 6500.0"), series("lost_bytes"));
        assertEquals(List.of("1.0"), series("broker_groups_with_loss"));

        for (State closed : List.of(State.HARMLESS, State.RECOVERED, State.DISMISSED)) {
            metadata = metadata.replay(new MetadataRecord.LossesChanged(GROUP, List.of(SampleLosses.counted(closed))));
            assertEquals(List.of(), series("message_losses"), closed.name());
            assertEquals(List.of("0.0"), series("broker_groups_with_loss"), closed.name());
        }
    }

    @Test
    void aPauseOfAllGroupsCountsEachOnce() {
        assertEquals(List.of("0.0"), series("broker_groups_paused"));
        metadata = metadata.replay(
                new MetadataRecord.PauseChanged(GROUP, Optional.of(new ElectionPause(false, 1, 2, "", ""))));
        assertEquals(List.of("1.0"), series("broker_groups_paused"));
        metadata = metadata.replay(
                new MetadataRecord.GlobalPauseChanged(Optional.of(new ElectionPause(true, 1, 2, "", ""))));
        assertEquals(List.of("2.0"), series("broker_groups_paused"));
    }

    @Test
    void onlyTheLeaderReportsFlapping() {
        problems = new GroupProblems(0, List.of(), List.of(), List.of(GROUP));
        assertEquals(List.of("NaN"), series("broker_groups_flapping"));
        leading = true;
        assertEquals(List.of("1.0"), series("broker_groups_flapping"));
    }

    @Test
    void aLossDoesNotHideAProblemOfTheReplicas() {
        leading = true;
        metadata = metadata.replay(new MetadataRecord.LossesChanged(GROUP, List.of(SampleLosses.estimated())));
        GroupProblem hidden = problem(Reason.REPLICA_DEAD, Optional.empty());
        problems = new GroupProblems(0, List.of(problem(Reason.MESSAGES_LOST, Optional.of(hidden))), List.of());
        assertEquals(
                List.of(
                        LABELS + ",reason=\"MESSAGES_LOST\",severity=\"critical\"} 1.0",
                        LABELS + ",reason=\"REPLICA_DEAD\",severity=\"info\"} 1.0"),
                series("group_problem"));
    }

    @Test
    void deliveriesAreSummedOverTheReplicasAndEndWithTheirReports() {
        ReplicaHealth.Builder slave = ReplicaHealth.newBuilder();
        slave.getDroppedBuilder().setCount(2);
        slave.getRetentionHoldBuilder().setBytes(4_096).setUntilWallMs(9_000);
        ReplicaHealth.Builder master = ReplicaHealth.newBuilder();
        master.getDroppedBuilder().setCount(1);
        master.getOverdueBuilder().setPoppedMs(40_000);
        master.getRecentPullsBuilder().setRejected(30);
        GroupDeliveries both = GroupDeliveries.of(GROUP, slave.build())
                .orElseThrow()
                .plus(GroupDeliveries.of(GROUP, master.build()).orElseThrow());
        agents = new AgentsView(
                0, 0, 0, -1, 0, 0, -1, -1, List.of(), List.of(), Optional.empty(), List.of(), List.of(both));

        assertTrue(series("group_overdue_seconds").contains(LABELS + ",kind=\"popped\"} 40.0"));
        assertTrue(series("group_pull_rate").contains(LABELS + ",outcome=\"rejected\"} 3.0"));
        assertEquals(List.of(LABELS + "} 3.0"), series("group_dropped_messages"));
        assertEquals(List.of(LABELS + "} 4096.0"), series("group_retention_hold_bytes"));
        assertEquals(List.of(LABELS + "} 9.0"), series("group_retention_hold_until_seconds"));

        agents = AgentsView.NONE;
        assertEquals(List.of(), series("group_dropped_messages"));
    }

    private GroupProblem problem(Reason reason, Optional<GroupProblem> hidden) {
        return new GroupProblem(
                metadata.group(GROUP).orElseThrow(),
                LivenessView.EMPTY,
                reason,
                List.of(),
                0,
                Optional.empty(),
                hidden,
                GroupProblem.Copies.ONE,
                "");
    }

    private ControllerView view() {
        return new ControllerView(
                metadata, leading, 1, Optional.empty(), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, agents, problems, List.of());
    }

    /** The labels and values of a metric. */
    private List<String> series(String name) {
        String prefix = "mqcontroller_" + name;
        return new String(metrics.page().answer(new HttpPage.Query("", false)).body(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).strip())
                .sorted()
                .toList();
    }
}
