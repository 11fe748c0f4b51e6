package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.rocketmq.forwarding.ClientForwarding;
import io.mqcontroller.agent.rocketmq.forwarding.RouteHandover;
import io.mqcontroller.agent.runtime.BrokerAgent;
import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingServer;

/** Hands the role and the clients of a broker that stops gracefully over to the next master. */
final class OrderlyStop {
    /** Longer than the agent itself waits for a slave to have everything, and for a controller to answer. */
    private static final long RESIGN_WITHIN_MS = 3_500;
    /** Slaves that ask all the time need some milliseconds. */
    private static final long TABLES_WITHIN_MS = 1_000;

    private OrderlyStop() {}

    /** Has the controllers elect another master, if this broker is one. */
    static void giveRoleBack(
            BrokerAgent agent,
            RocketMqBrokerReplica replica,
            ClientForwarding forwarding,
            VirtualIp virtualIp,
            RouteHandover routes) {
        AgentStatus status = agent.status();
        if (status == null) {
            return;
        }
        boolean hasSuccessor =
                status.state() == AgentState.MASTER && status.acking().size() > 1;
        Runnable resignation = () -> {
            try {
                if (hasSuccessor) {
                    replica.handTablesOver(TABLES_WITHIN_MS);
                }
                agent.resign(RESIGN_WITHIN_MS);
            } finally {
                virtualIp.letGo();
            }
        };
        if (hasSuccessor) {
            forwarding.holdSendsDuring(resignation);
            routes.begin().join();
        } else {
            resignation.run();
        }
    }

    /** RocketMQ closes its ports before anything else, so it gets stand-ins to close. */
    static void closeStore(BrokerController broker, ClientForwarding forwarding, Runnable closeStore) {
        List<RemotingServer> ports = List.of(broker.getRemotingServer(), broker.getFastRemotingServer());
        broker.setRemotingServer(closedPort());
        broker.setFastRemotingServer(closedPort());
        forwarding.closeStoreThenPorts(closeStore, ports);
    }

    private static RemotingServer closedPort() {
        return (RemotingServer) Proxy.newProxyInstance(
                RemotingServer.class.getClassLoader(),
                new Class<?>[] {RemotingServer.class},
                (proxy, method, arguments) -> null);
    }
}
