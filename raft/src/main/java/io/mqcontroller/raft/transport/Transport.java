package io.mqcontroller.raft.transport;

import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Message;
import io.mqcontroller.raft.core.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;

/**
 * Carries messages between members: in order per peer while a connection lasts, or not at all. Never blocks the caller.
 * At first it reaches the members that it was made with.
 */
public interface Transport extends AutoCloseable {
    /** Sets the receiver; before that nothing is delivered. Called once. */
    void start(Receiver receiver);

    /**
     * Sends, or drops when there is no connection or its queue is full: the protocol repeats what matters. Any thread.
     */
    void send(NodeId to, Message message);

    /**
     * Sends a message of the application that uses Raft, over the same connection, with the same promise (none). Any
     * thread.
     */
    void sendApplication(NodeId to, Bytes payload);

    /**
     * Sets the other members and their addresses from now on; links to all others are closed. An empty address stands
     * for the one that the transport was made with. Any thread.
     */
    void reach(SortedMap<NodeId, String> members);

    /**
     * Refuses these members, which were removed from the cluster: they are told so when they dial, and nothing is taken
     * from them. Any thread.
     */
    void refuse(SortedSet<NodeId> removed);

    /** Ends the connection over which this member sends, because of what it has sent. It may dial again. Any thread. */
    void hangUp(NodeId peer, String reason);

    /**
     * Tries whether a member's address still accepts connections, and calls {@link Receiver#onGone} if not. Any thread.
     *
     * @param timeoutMs what an attempt may take beyond the usual round trips
     */
    void probe(NodeId peer, long timeoutMs);

    /** Dials all members that are not connected, without anything to send. Any thread. */
    void greet();

    /** The newest storage format that each other member reads, of those that have answered. Any thread. */
    SortedMap<NodeId, Integer> formats();

    /** The newest storage format that all members read. A member that is not connected counts as the oldest peer. Any thread. */
    int commonFormat();

    /**
     * The host of a member's address, and the IP addresses that connections have shown for it. For this member, those are the local ends
     * of its connections. Any thread.
     */
    List<String> hostsOf(NodeId member);

    /**
     * Asks the node at an address for its identity, to make it a member. An {@link java.io.IOException} says why there is
     * no answer, or that it is another node than the wanted one. Any thread.
     */
    CompletableFuture<Identity> identityOf(NodeId wanted, String address);

    @Override
    void close();

    /**
     * What a node says about itself.
     *
     * @param incarnation of its store, see {@link io.mqcontroller.raft.core.RecoveredState#incarnation}
     * @param format the newest storage format that it reads
     */
    record Identity(long incarnation, int format) {}

    /** Receives what peers send. Called on the transport's threads; must not block. */
    interface Receiver {
        void onMessage(NodeId from, Message message);

        void onApplicationMessage(NodeId from, Bytes payload);

        /** The peer accepts this member: it has not met it with another store. */
        void onWelcome(NodeId peer);

        /** The peer accepts this member, but has lost what it knew of earlier stores with a damaged one of its own. */
        default void onWelcomeAfterLoss(NodeId peer) {}

        void onRefused(NodeId peer, Refusal refusal);

        /** The peer's address accepts no connections any more. */
        default void onGone(NodeId peer) {}
    }
}
