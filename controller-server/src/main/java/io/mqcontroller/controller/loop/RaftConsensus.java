package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.node.RaftNode;
import java.util.List;
import java.util.Optional;

/**
 * Connects the controller loop to its {@link RaftNode}, which is created after the loop because it needs the loop's
 * state machine.
 */
final class RaftConsensus implements Consensus {
    private final NodeId self;
    private final Mailbox mailbox;
    private RaftNode node;

    RaftConsensus(NodeId self, Mailbox mailbox) {
        this.self = self;
        this.mailbox = mailbox;
    }

    /** Called before the loop's thread starts. */
    void connect(RaftNode connected) {
        node = connected;
    }

    @Override
    public NodeId self() {
        return self;
    }

    @Override
    public void propose(long proposal, Bytes command) {
        node.propose(command, result -> mailbox.put(new ControllerEvent.ProposalSettled(proposal, result)));
    }

    @Override
    public void read(long read) {
        node.read(result -> mailbox.put(new ControllerEvent.ReadSettled(read, result)));
    }

    @Override
    public List<Quorum.Voter> voters() {
        List<NodeId> available = node.availableMembers();
        return available.isEmpty()
                ? List.of()
                : Consensus.votersOf(node.status().configuration(), available, node::hostsOf);
    }

    @Override
    public List<Quorum.Voter> learners() {
        List<NodeId> available = node.availableMembers();
        Configuration members = node.status().configuration();
        return available.isEmpty()
                ? List.of()
                : Consensus.describe(members, id -> !members.isVoter(id), available, node::hostsOf);
    }

    @Override
    public void transferLeadership(NodeId to) {
        var _ = node.transferLeadership(Optional.of(to));
    }

    @Override
    public Optional<RaftStatus> status() {
        return node != null && node.isStarted() ? Optional.of(node.status()) : Optional.empty();
    }

    @Override
    public int commonFormat() {
        return node.commonFormat();
    }

    @Override
    public void sendApplication(NodeId to, Bytes payload) {
        node.sendApplication(to, payload);
    }
}
