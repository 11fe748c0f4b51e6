package io.mqcontroller.controller.replication;

import io.mqcontroller.controller.decide.Machine;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Raft as the controller uses it. Results come back as events of the loop ({@code ControllerEvent}), in Raft's order;
 * never from inside these calls.
 */
public interface Consensus {
    NodeId self();

    /** The voting members as their leader sees them; empty on a member that does not lead. Any thread. */
    List<Quorum.Voter> voters();

    /** The members that do not vote, likewise. */
    default List<Quorum.Voter> learners() {
        return List.of();
    }

    /**
     * Describes the voters of a configuration.
     *
     * @param available see {@link RaftStatus#available}
     */
    static List<Quorum.Voter> votersOf(
            Configuration members, List<NodeId> available, Function<NodeId, List<String>> hosts) {
        return describe(members, members::isVoter, available, hosts);
    }

    static List<Quorum.Voter> describe(
            Configuration members,
            Predicate<NodeId> wanted,
            List<NodeId> available,
            Function<NodeId, List<String>> hosts) {
        return members.members().keySet().stream()
                .filter(wanted)
                .map(id -> new Quorum.Voter(
                        id.value(),
                        Machine.of(hosts.apply(id)),
                        available.contains(id),
                        members.voters().contains(id),
                        members.outgoing().contains(id)))
                .toList();
    }

    /**
     * Proposes a command. Answered by {@code ControllerEvent.ProposalSettled}, after {@code ControllerEvent.Committed}
     * of the command.
     */
    void propose(long proposal, Bytes command);

    /** Asks for proof of leadership, for a linearizable read. Answered by {@code ControllerEvent.ReadSettled}. */
    void read(long read);

    /** Asks Raft to make another voter the leader. If it does, {@code ControllerEvent.Following} comes. */
    void transferLeadership(NodeId to);

    /** The newest storage format that all members are known to read. A member stops at a record of a newer one. */
    int commonFormat();

    /** Raft's status after its last turn; empty before it has started. */
    Optional<RaftStatus> status();

    /** Sends a message to another member; it may be lost. */
    void sendApplication(NodeId to, Bytes payload);
}
