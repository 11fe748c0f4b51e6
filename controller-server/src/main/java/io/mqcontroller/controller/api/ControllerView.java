package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.raft.core.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Snapshot of the controller's state and counts, about a second old, for status pages and gauges; not linearizable.
 * Liveness is only known where {@code leading}.
 *
 * @param leading this member leads and decides
 * @param term of the leadership, 0 if not leading
 * @param groupsNeverElected groups that still wait for their first election
 * @param groupsWithoutMaster groups that had a master and have none
 * @param groupsWithDeadMaster groups whose recorded master is not alive just now; 0 if not leading
 * @param replicasAlive registered replicas that are alive; 0 if not leading
 * @param longestSilenceMs time since the heartbeat of the living replica that has been silent the longest; 0 if not
 *     leading
 * @param smallestSyncStateSet of the groups that have a master, or 0 if there are none
 * @param inflightProposals batches of decisions on their way
 * @param waitingAnswers answers that wait for one of them, or for a read
 * @param replicasWithAgent registered replicas that an agent hosts
 * @param groupsMixed groups in which some replicas have an agent and some have none
 * @param agents totals over the agents
 * @param problems groups that are not well; by the replicated state alone if not leading
 * @param waiting the hosts that wait for admission; none if not leading
 */
public record ControllerView(
        ClusterMetadata metadata,
        boolean leading,
        long term,
        Optional<NodeId> leader,
        int replicas,
        int replicasAlive,
        long longestSilenceMs,
        int groupsNeverElected,
        int groupsWithoutMaster,
        int groupsWithDeadMaster,
        int smallestSyncStateSet,
        int inflightProposals,
        int waitingAnswers,
        int replicasWithAgent,
        int groupsMixed,
        AgentsView agents,
        GroupProblems problems,
        List<WaitingHost> waiting,
        SortedMap<GroupKey, GroupStatus> groups,
        Supplier<Stream<GroupStatus>> counted,
        io.mqcontroller.proto.controller.GroupProblems summary,
        ClusterTotals totals,
        Map<GroupKey, SendCounts> recentSends) {
    public static final ControllerView EMPTY = new ControllerView(
            ClusterMetadata.EMPTY,
            false,
            0,
            Optional.empty(),
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            AgentsView.NONE,
            GroupProblems.NONE,
            List.of());

    public ControllerView(
            ClusterMetadata metadata,
            boolean leading,
            long term,
            Optional<NodeId> leader,
            int replicas,
            int replicasAlive,
            long longestSilenceMs,
            int groupsNeverElected,
            int groupsWithoutMaster,
            int groupsWithDeadMaster,
            int smallestSyncStateSet,
            int inflightProposals,
            int waitingAnswers,
            int replicasWithAgent,
            int groupsMixed,
            AgentsView agents,
            GroupProblems problems,
            List<WaitingHost> waiting) {
        this(
                metadata,
                leading,
                term,
                leader,
                replicas,
                replicasAlive,
                longestSilenceMs,
                groupsNeverElected,
                groupsWithoutMaster,
                groupsWithDeadMaster,
                smallestSyncStateSet,
                inflightProposals,
                waitingAnswers,
                replicasWithAgent,
                groupsMixed,
                agents,
                problems,
                waiting,
                Collections.emptySortedMap(),
                Stream::empty,
                io.mqcontroller.proto.controller.GroupProblems.newBuilder()
                        .setCode("UNKNOWN")
                        .setSeverity("warning")
                        .setText("The state of the groups is not known to this controller")
                        .setFailsHealth(true)
                        .build(),
                ClusterTotals.NONE,
                Map.of());
    }

    public ControllerView with(
            SortedMap<GroupKey, GroupStatus> groups,
            Supplier<Stream<GroupStatus>> counted,
            io.mqcontroller.proto.controller.GroupProblems summary,
            ClusterTotals totals,
            Map<GroupKey, SendCounts> recentSends) {
        return new ControllerView(
                metadata,
                leading,
                term,
                leader,
                replicas,
                replicasAlive,
                longestSilenceMs,
                groupsNeverElected,
                groupsWithoutMaster,
                groupsWithDeadMaster,
                smallestSyncStateSet,
                inflightProposals,
                waitingAnswers,
                replicasWithAgent,
                groupsMixed,
                agents,
                problems,
                waiting,
                groups,
                counted,
                summary,
                totals,
                recentSends);
    }

    /** The statuses in order, with the replicas' exact lags and measurements. They are merged on the caller's thread. */
    public Stream<GroupStatus> withCounters() {
        return counted.get();
    }

    public ControllerView {
        Objects.requireNonNull(metadata, "metadata");
        Objects.requireNonNull(leader, "leader");
        Objects.requireNonNull(agents, "agents");
        Objects.requireNonNull(problems, "problems");
        waiting = List.copyOf(waiting);
    }
}
