package io.mqcontroller.server.members;

import io.mqcontroller.raft.core.MembershipChange;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.node.MemberState;
import io.mqcontroller.raft.node.MembershipResult;
import io.mqcontroller.raft.node.RaftNode;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Adapts a {@link RaftNode} to {@link ControllerMembership}, also while it still reads its log.
 *
 * @param current status of the node, with the present addresses of its members
 */
public record NodeMembership(RaftNode node, Supplier<RaftStatus> current) implements ControllerMembership {
    public NodeMembership {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(current, "current");
    }

    @Override
    public RaftStatus status() {
        return current.get();
    }

    @Override
    public SortedMap<NodeId, Integer> formats() {
        return node.formats();
    }

    @Override
    public MemberState state() {
        return node.isStarted() ? node.memberState() : MemberState.FORMING;
    }

    @Override
    public CompletionStage<MembershipResult> addLearner(NodeId id, String address) {
        return node.addLearner(id, address);
    }

    @Override
    public CompletionStage<MembershipResult> change(MembershipChange change) {
        return node.changeMembership(change);
    }

    @Override
    public CompletionStage<Boolean> transferLeadership(Optional<NodeId> target) {
        return node.transferLeadership(target);
    }
}
