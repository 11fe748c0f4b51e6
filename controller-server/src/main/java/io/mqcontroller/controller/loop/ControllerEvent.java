package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.Heartbeat;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.ElectionPolicy;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.node.ProposalResult;
import io.mqcontroller.raft.node.ReadResult;
import io.mqcontroller.raft.node.StateMachine;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Input events of the controller loop. */
public sealed interface ControllerEvent {
    /** Whether the loop takes the event at once, and not with others a moment later. */
    default boolean isUrgent() {
        return true;
    }

    /** A request; {@code answer} is called once, in this turn or a later one. */
    record Ask<Q, T>(UseCase<Q, T> useCase, Q request, Consumer<Reply<T>> answer) implements ControllerEvent {
        void serveBy(RequestHandler requests) {
            useCase.serve(requests, request, answer);
        }

        /** An agent's heartbeat is urgent only with news that an election waits for, or if writes wait for its lease. */
        @Override
        public boolean isUrgent() {
            return !(request instanceof AgentHeartbeat heartbeat)
                    || heartbeat.resigns()
                    || heartbeat.masterGone()
                    || heartbeat.masterUnreachable()
                    || heartbeat.known().writesBlocked();
        }
    }

    /** The method of {@link RequestHandler} that serves a request. */
    @FunctionalInterface
    interface UseCase<Q, T> {
        void serve(RequestHandler requests, Q request, Consumer<Reply<T>> answer);
    }

    /** This member received a heartbeat of a broker without an agent. */
    record HeartbeatReceived(Heartbeat heartbeat) implements ControllerEvent {
        @Override
        public boolean isUrgent() {
            return false;
        }
    }

    record ConnectionClosed(ConnectionId connection, boolean givenUp) implements ControllerEvent {
        public ConnectionClosed(ConnectionId connection) {
            this(connection, false);
        }
    }

    /** Another member relays heartbeats and closed connections of its brokers. */
    record Relayed(NodeId from, Bytes payload) implements ControllerEvent {}

    /** Something has happened on this controller that belongs in the history. */
    record Told(Event event) implements ControllerEvent {}

    /** Raft committed these entries. */
    record Committed(List<Entry> entries) implements ControllerEvent {
        /** Rough size of an entry without its command. */
        private static final int ENTRY_BYTES = 64;

        /** What waits for these entries is an event of its own, so a follower replays many at a time. */
        @Override
        public boolean isUrgent() {
            return false;
        }

        long roughBytes() {
            long bytes = 0;
            for (Entry entry : entries) {
                bytes += ENTRY_BYTES + entry.command().size();
            }
            return bytes;
        }
    }

    record ProposalSettled(long proposal, ProposalResult result) implements ControllerEvent {}

    record ReadSettled(long read, ReadResult result) implements ControllerEvent {}

    record Leading(long term) implements ControllerEvent {}

    record Following(long term, Optional<NodeId> leader) implements ControllerEvent {}

    /** Brokers wait at this member's port for a handshake, or do so no more. */
    record BrokersWait(boolean now) implements ControllerEvent {}

    /** The name service has given these IP addresses for the names under which replicas without a binding are recorded. */
    record HostsResolved(Map<String, List<String>> addresses) implements ControllerEvent {
        public HostsResolved {
            addresses = Map.copyOf(addresses);
        }
    }

    /** An operator allowed or forbade unclean elections. */
    record PolicyChanged(ElectionPolicy policy) implements ControllerEvent {}

    /** The value of {@code groupsWithOneReplica} has changed. */
    record OneReplicaExpected(List<String> names) implements ControllerEvent {}

    /** The value of {@code controllerZones} has changed. */
    record ZonesChanged(SortedMap<String, String> zones) implements ControllerEvent {}

    /** Raft asks for the current state, for a snapshot. */
    record Capture(Consumer<StateMachine.SnapshotWriter> answer) implements ControllerEvent {}

    /**
     * Request for the state after this entry, or the newest for 0, to compare controllers. {@code answer} gets an empty
     * result if that state is no longer kept.
     */
    record StateAt(long index, Consumer<Optional<ReplicatedState>> answer) implements ControllerEvent {}

    /** Raft replaces the state by a snapshot. {@code answer} gets null, or the error that kept it from being read. */
    record Restore(InputStream content, Consumer<Throwable> answer) implements ControllerEvent {}
}
