package io.mqcontroller.server.members;

import io.mqcontroller.raft.core.MembershipChange;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.node.MemberState;
import io.mqcontroller.raft.node.MembershipResult;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** Reads and changes the membership of the controllers' own cluster. Any thread; stages may complete on any. */
public interface ControllerMembership {
    RaftStatus status();

    /** The newest storage format that each other controller reads, of those that have answered. */
    SortedMap<NodeId, Integer> formats();

    MemberState state();

    /** @param address {@code host:port} for peers; behind a comma that for brokers, if it differs */
    CompletionStage<MembershipResult> addLearner(NodeId id, String address);

    CompletionStage<MembershipResult> change(MembershipChange change);

    /** Hands leadership over; completes with whether another controller leads now. */
    CompletionStage<Boolean> transferLeadership(Optional<NodeId> target);
}
