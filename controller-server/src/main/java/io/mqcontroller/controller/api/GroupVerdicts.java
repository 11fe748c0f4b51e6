package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupProblem;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Holds the answers of a group's assessment, for tools. The fields are those of {@code Assessment} in {@code operator.proto}. */
@NullMarked
public record GroupVerdicts(
        boolean acceptsWrites,
        List<GroupProblem.Reason> problems,
        List<BrokerId> successors,
        Optional<BrokerId> uncleanSuccessor,
        List<BrokerId> stoppedWithEverything,
        Election openElection,
        List<OfReplica> replicas) {

    /**
     * Describes the result of an election that is requested now.
     *
     * @param obstacle why it has no winner, or ""
     * @param loses whether the winner lacks acknowledged or unconsumed messages
     */
    public record Election(Optional<BrokerId> winner, String obstacle, boolean loses) {}

    /** Describes the results of requests that name this replica. An empty obstacle means that the request is accepted. */
    public record OfReplica(BrokerId id, String switchoverObstacle, Election election) {}
}
