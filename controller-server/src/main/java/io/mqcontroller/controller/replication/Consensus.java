package io.mqcontroller.controller.replication;

import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.NodeId;
import java.util.List;

/**
 * Raft as the controller uses it. Results come back as events of the loop ({@code ControllerEvent}), in Raft's order;
 * never from inside these calls.
 */
public interface Consensus {
    NodeId self();

    /** The ids of the voting members. */
    List<String> voters();

    /**
     * Proposes a command. Answered by {@code ControllerEvent.ProposalSettled}, after {@code ControllerEvent.Committed}
     * of the command.
     */
    void propose(long proposal, Bytes command);

    /** Asks for proof of leadership, for a linearizable read. Answered by {@code ControllerEvent.ReadSettled}. */
    void read(long read);

    /** The newest storage format that all members are known to read. A member stops at a record of a newer one. */
    int commonFormat();

    /** Sends a message to another member; it may be lost. */
    void sendApplication(NodeId to, Bytes payload);
}
