package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Severity;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.raft.core.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the status of all groups for the console, the metrics and {@code mqctl health}. It is immutable, about a second old, and not
 * linearizable. Only the leader knows liveness, so a follower's statuses have the state {@code unknown}.
 *
 * @param term of the leadership; 0 if not leading
 * @param groups without counters, ages, forecasts and the words of problems. A status is the same object as in the view before unless it
 *     has changed, and so is the whole map.
 * @param counted see {@link #withCounters}
 * @param summary its runbooks are only paths
 * @param recentSends of the last 10 s, for the groups that had any
 * @param waiting the hosts that wait for admission; none if not leading
 * @param inflightProposals batches of decisions on their way
 * @param waitingAnswers answers that wait for one of them, or for a read
 */
@NullMarked
public record ControllerView(
        ClusterMetadata metadata,
        boolean leading,
        long term,
        Optional<NodeId> leader,
        SortedMap<GroupKey, GroupStatus> groups,
        Function<Predicate<GroupStatus>, Stream<GroupStatus>> counted,
        GroupProblems summary,
        ClusterTotals totals,
        Map<GroupKey, SendCounts> recentSends,
        List<WaitingHost> waiting,
        int inflightProposals,
        int waitingAnswers) {

    /** The view before the first refresh, when no leader is known yet. */
    public static final ControllerView EMPTY = new ControllerView(
            ClusterMetadata.EMPTY,
            false,
            0,
            Optional.empty(),
            Collections.emptySortedMap(),
            _ -> Stream.empty(),
            GroupProblems.newBuilder()
                    .setCode("NO_LEADER")
                    .setSeverity(Severity.CRITICAL.code())
                    .setText("The controllers have no leader, so no failover is possible")
                    .setFailsHealth(true)
                    .build(),
            ClusterTotals.NONE,
            Map.of(),
            List.of(),
            0,
            0);

    public ControllerView {
        waiting = List.copyOf(waiting);
    }

    /**
     * The statuses in order, with each replica's exact lag, and with its health and log comparison where those measure anything. They
     * are copied on the caller's thread, which is slow for many. A group that is not wanted therefore has its counters only if a replica
     * reports a corruption, dropped messages or held files.
     */
    public Stream<GroupStatus> withCounters(Predicate<GroupStatus> wanted) {
        return counted.apply(wanted);
    }
}
