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

    /**
     * Whether all other members have this capability. A record that some members can't read must not be written: they
     * would stop at it.
     */
    boolean allKnow(String capability);

    /** Sends a message to another member; it may be lost. */
    void sendApplication(NodeId to, Bytes payload);
}
