package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.controller.state.GroupCondition;
import io.mqcontroller.proto.controller.GroupStatus;
import java.util.Comparator;
import java.util.List;

/** Orders of lists of groups. Names are what {@code --sort} takes. */
enum GroupOrder {
    /** The worst first. */
    severity,
    /** Those that have had a problem for longest first. */
    since,
    /** By name, as the leader has them. */
    name;

    private static final List<String> WORST_FIRST = List.of("critical", "warning", "info");

    Comparator<GroupStatus> comparator() {
        return switch (this) {
            case severity ->
                Comparator.comparingInt(GroupOrder::rank)
                        .thenComparing(group -> GroupCondition.of(group.getCondition()))
                        .thenComparingLong(GroupOrder::sinceMs);
            case since -> Comparator.comparingLong(GroupOrder::sinceMs);
            case name ->
                Comparator.comparing((GroupStatus group) -> group.getGroup().getBrokerName())
                        .thenComparing(group -> group.getGroup().getCluster());
        };
    }

    private static int rank(GroupStatus group) {
        int rank = group.hasProblem() ? WORST_FIRST.indexOf(group.getProblem().getSeverity()) : -1;
        return rank < 0 ? WORST_FIRST.size() : rank;
    }

    private static long sinceMs(GroupStatus group) {
        return group.hasProblem() ? group.getProblem().getSinceWallMs() : Long.MAX_VALUE;
    }
}
