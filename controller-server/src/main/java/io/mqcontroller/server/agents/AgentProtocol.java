package io.mqcontroller.server.agents;

import io.mqcontroller.controller.api.ConnectionIds;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.members.ControllerMembership;
import io.mqcontroller.server.members.NodeInspector;
import io.mqcontroller.server.port.ConnectionLog;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.server.port.PortTls;
import io.mqcontroller.server.port.ServedConnection;
import io.netty.channel.Channel;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Serves accepted connections of agents and of the operator's tool. */
public final class AgentProtocol {
    private final AgentRouter router;
    private final ConnectionIds connectionIds;
    private final AgentConnections connections;
    private final AccessControl access;
    private final AgentSettings settings;
    private final AgentObserver observer;
    private final ConnectionLog log = new ConnectionLog("agent_connection_cut", "agent_connection_failed");

    /**
     * @param connectionIds shared with the other protocols: an id is never given out twice
     * @param actions is told what operators have done
     * @param connections through which news of groups are pushed
     * @param version of this software, for the hello
     */
    public AgentProtocol(
            ControllerService service,
            ControllerMembers members,
            ControllerMembership membership,
            NodeInspector inspector,
            OperatorActions actions,
            ConnectionIds connectionIds,
            AgentConnections connections,
            AccessControl access,
            PortTls tls,
            AgentSettings settings,
            String version,
            AgentObserver observer) {
        this.connectionIds = Objects.requireNonNull(connectionIds, "connectionIds");
        this.access = Objects.requireNonNull(access, "access");
        this.connections = Objects.requireNonNull(connections, "connections");
        this.settings = Objects.requireNonNull(settings, "settings");
        this.observer = Objects.requireNonNull(observer, "observer");
        router = new AgentRouter(
                service,
                members,
                membership,
                inspector,
                actions,
                connections,
                access,
                tls,
                version,
                settings.maxSlaves());
    }

    /**
     * Adds the protocol's handlers at the end of the channel's pipeline; everything received since the beginning must reach
     * them. Called on the channel's event loop.
     */
    public void accept(Channel channel) {
        AgentConnection connection =
                new AgentConnection(connectionIds.next(), access.callerAt(channel), router, connections, observer);
        channel.pipeline()
                // Pushes don't count: an agent that is silent is gone, however much it is sent.
                .addLast(new IdleStateHandler(settings.connection().idleTimeoutMs(), 0, 0, TimeUnit.MILLISECONDS))
                .addLast(new ServedConnection<>(
                        new AgentFrameParser(settings.maxFrameBytes(), connection::hasRelayed),
                        connection,
                        settings.connection(),
                        observer,
                        log));
    }
}
