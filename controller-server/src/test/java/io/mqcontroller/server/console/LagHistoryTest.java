package io.mqcontroller.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.server.console.LagHistory.Lag;
import io.mqcontroller.server.console.LagHistory.Point;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LagHistoryTest {
    private static final GroupKey KEY = ShownCluster.key("b");
    private static final long START_MS = 1_000;
    private static final GroupStatus WELL = lagging(0);
    private static final GroupStatus BEHIND = lagging(4_000);

    private final LagHistory history = new LagHistory();

    private static GroupStatus lagging(long lagMs) {
        GroupStatus.Builder group = ShownCluster.healthy("b");
        group.getReplicasBuilder(1).getRoughLagBuilder().setMs(lagMs);
        return group.build();
    }

    private static Point point(long atWallMs, long lagMs) {
        return new Point(atWallMs, new Lag(lagMs, 0));
    }

    private List<Point> points() {
        return history.of(KEY, WELL, WELL.getReplicas(1));
    }

    @BeforeEach
    void start() {
        history.startOver(START_MS);
    }

    @Test
    void aLagThatNeverChangedHoldsSinceTheStart() {
        assertEquals(List.of(point(START_MS, 0)), points());
    }

    @Test
    void changesFollowWhatWasBefore() {
        history.add(KEY, WELL, BEHIND, 5_000);
        history.add(KEY, BEHIND, BEHIND.toBuilder().setMasterEpoch(9).build(), 7_000);
        history.add(KEY, BEHIND, WELL, 9_000);
        assertEquals(List.of(point(START_MS, 0), point(5_000, 4_000), point(9_000, 0)), points());
        history.remove(KEY);
        assertEquals(List.of(point(START_MS, 0)), points());
    }

    @Test
    void aGroupThatCameLaterBeginsThen() {
        history.add(KEY, null, WELL, 7_000);
        assertEquals(List.of(point(7_000, 0)), points());
    }

    @Test
    void aNewLeaderStartsOver() {
        history.add(KEY, BEHIND, WELL, 2_500);
        history.startOver(3_000);
        assertEquals(List.of(point(3_000, 0)), points());
    }

    @Test
    void oldPointsGoWhenThereAreTooManyAndThenAll() {
        for (int i = 1; i <= LagHistory.MAX_POINTS; i++) {
            flip(i, START_MS + i * 100L);
        }
        long end = START_MS + LagHistory.MAX_POINTS * 100L;
        assertTrue(points().get(0).atWallMs() <= end - LagHistory.KEPT_MS, "what held half an hour ago is known");
        assertTrue(points().get(1).atWallMs() > end - LagHistory.KEPT_MS, "and no more");

        for (int i = 1; i <= LagHistory.MAX_POINTS; i++) {
            flip(i, end);
        }
        assertTrue(points().size() < LagHistory.MAX_POINTS / 2);
    }

    private void flip(int round, long atWallMs) {
        history.add(KEY, round % 2 == 1 ? WELL : BEHIND, round % 2 == 1 ? BEHIND : WELL, atWallMs);
    }
}
