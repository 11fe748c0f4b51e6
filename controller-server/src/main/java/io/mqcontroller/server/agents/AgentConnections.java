package io.mqcontroller.server.agents;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.proto.controller.LostCalls;
import io.mqcontroller.proto.controller.RelayedRequest;
import io.mqcontroller.proto.controller.RelayedResponse;
import io.mqcontroller.raft.core.NodeId;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Registry of the open connections of agents and tools, by connection id; pushes go through it. Any thread. */
public final class AgentConnections {
    private final Map<ConnectionId, AgentConnection> open = new ConcurrentHashMap<>();
    private final AgentObserver observer;

    public AgentConnections(AgentObserver observer) {
        this.observer = Objects.requireNonNull(observer, "observer");
    }

    /** Sends the current state of a group to the agent on this connection. It is lost if the connection is. */
    public void push(ConnectionId id, RoleView view) {
        AgentConnection connection = open.get(id);
        observer.onPush(connection != null);
        if (connection != null) {
            connection.push(view);
        }
    }

    /** The calls are lost if the connection is. Their clients then wait for their timeouts. */
    void push(ConnectionId id, LostCalls calls) {
        AgentConnection connection = open.get(id);
        if (connection != null) {
            connection.push(calls);
        }
    }

    /** Tells every agent which controller leads now. */
    public void pushLeader(NodeId leader) {
        open.values().forEach(connection -> connection.pushLeader(leader));
    }

    /** Where the connected agents are, by the version that they run. */
    public SortedMap<String, SortedSet<String>> versions() {
        SortedMap<String, SortedSet<String>> versions = new TreeMap<>();
        open.values().stream()
                .filter(AgentConnection::isOfAgent)
                .forEach(connection -> versions.computeIfAbsent(connection.version(), version -> new TreeSet<>())
                        .add(connection.caller()));
        return versions;
    }

    /** Sends a request to the agent on this connection. The result fails if the connection closes first. */
    CompletableFuture<RelayedResponse> relay(ConnectionId id, RelayedRequest request) {
        AgentConnection connection = open.get(id);
        return connection == null
                ? CompletableFuture.failedFuture(new ClosedChannelException())
                : connection.relay(request);
    }

    void add(ConnectionId id, AgentConnection connection) {
        open.put(id, connection);
    }

    void remove(ConnectionId id) {
        open.remove(id);
    }
}
