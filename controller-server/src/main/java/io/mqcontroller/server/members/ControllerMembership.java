package io.mqcontroller.server.members;

import io.mqcontroller.raft.core.MembershipChange;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.node.MemberState;
import io.mqcontroller.raft.node.MembershipResult;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;

/** Reads and changes the membership of the controllers' own cluster. Any thread; stages may complete on any. */
public interface ControllerMembership {
    /** Capability of controllers that know the record of a drain. Others stop when they read one. */
    String KNOWS_DRAIN = "records-4";

    /**
     * The reason why nothing can be drained yet; empty if it can.
     *
     * @param older controllers that have answered, and are without {@link #KNOWS_DRAIN}
     */
    static Optional<String> refusalOfDrain(SortedSet<NodeId> older) {
        return older.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "controllers " + older + " run a version that does not support drains; upgrade them first");
    }

    RaftStatus status();

    /** The other controllers that have answered and lack this capability. */
    SortedSet<NodeId> without(String capability);

    MemberState state();

    /** @param address {@code host:port} for peers; behind a comma that for brokers, if it differs */
    CompletionStage<MembershipResult> addLearner(NodeId id, String address);

    CompletionStage<MembershipResult> change(MembershipChange change);

    /** Hands leadership over; completes with whether another controller leads now. */
    CompletionStage<Boolean> transferLeadership(Optional<NodeId> target);
}
