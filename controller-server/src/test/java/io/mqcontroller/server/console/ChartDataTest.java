package io.mqcontroller.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.ChartSample;
import io.mqcontroller.proto.controller.SendCounts;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ChartDataTest {
    private static final GroupKey ONE = ShownCluster.key("one");
    private static final GroupKey OTHER = ShownCluster.key("other");

    @Test
    void theLeadersSamplesReplaceAFollowersUnknownOnesAndLeaveTheGapAfterThem() {
        ClusterCharts charts = new ClusterCharts();
        charts.add(ControllerView.EMPTY, 2_100);
        charts.add(ControllerView.EMPTY, 4_100);
        assertEquals(0, charts.lastKnownWallMs());

        for (long atWallMs : List.of(1_000L, 3_000L, 5_000L)) {
            charts.add(ChartSample.newBuilder()
                    .setAtWallMs(atWallMs)
                    .setReplicasDead(2)
                    .build());
        }
        // The first of these comes from a clock that is behind the leader's.
        charts.add(ControllerView.EMPTY, 4_500);
        charts.add(ControllerView.EMPTY, 6_500);

        assertEquals(5_000, charts.lastKnownWallMs());
        assertEquals(
                List.of("3000: 2", "5000: 2", "6500: -1"),
                charts.after(1_000).stream()
                        .map(sample -> sample.getAtWallMs() + ": " + sample.getReplicasDead())
                        .toList());
    }

    @Test
    void aGroupsChartHasItsNewestValidSends() {
        SendCounts counts = SendCounts.newBuilder()
                .setAcknowledged(50)
                .setLate(10)
                .setRejected(10)
                .setInvalid(90)
                .build();
        SendHistory history = new SendHistory(2);
        history.add(Map.of(ONE, counts), 1);
        history.add(Map.of(ONE, counts), 2);
        history.add(Map.of(OTHER, counts), 3);
        assertEquals(List.of(new SendHistory.Rates(ONE, 2, 5, 2)), history.of(ONE));
    }
}
