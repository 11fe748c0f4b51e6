package io.mqcontroller.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.GroupSends;
import io.mqcontroller.controller.reports.BrokersReport;
import io.mqcontroller.controller.reports.ProblemReport;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.SendCounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ChartDataTest {
    private static final GroupKey ONE = ShownCluster.group(1);
    private static final GroupKey OTHER = ShownCluster.group(2);

    @Test
    void aFollowerDoesNotTakeFailingSendsForAMissingMaster() {
        ProblemReport problems = new ProblemReport(
                GroupProblems.newBuilder().setCritical(2).build(),
                Map.of(
                        ONE,
                        new ProblemReport.Noted(Reason.SENDS_FAIL, 0),
                        OTHER,
                        new ProblemReport.Noted(Reason.NO_MASTER, 0)));
        BrokersReport told = new BrokersReport(Map.of(), problems, 0, 0);
        assertEquals(1, Sample.of(ControllerView.EMPTY, Optional.of(told), 0).groupsWithoutMaster());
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
        history.add(List.of(new GroupSends(ONE, counts)), 1);
        history.add(List.of(new GroupSends(ONE, counts)), 2);
        history.add(List.of(new GroupSends(OTHER, counts)), 3);
        assertEquals(List.of(new SendHistory.Rates(2, 5, 2)), history.of(ONE));
    }
}
