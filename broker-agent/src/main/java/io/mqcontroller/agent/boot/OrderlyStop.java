package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.addresses.VirtualIp;
import io.mqcontroller.agent.clients.forwarding.ClientForwarding;
import io.mqcontroller.agent.clients.forwarding.RouteHandover;
import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.WritePermit;

/** Hands the role and the clients of a broker that stops gracefully over to the next master. */
final class OrderlyStop {
    /** Longer than the agent itself prepares, waits for a slave to have everything, and waits for a controller to answer. */
    private static final long RESIGN_WITHIN_MS = 8_000;

    private OrderlyStop() {}

    /** Has the controllers elect another master, if this broker is one. */
    static void giveRoleBack(
            BrokerAgent agent,
            RocketMqBrokerReplica replica,
            WritePermit permit,
            ClientForwarding forwarding,
            VirtualIp virtualIp,
            RouteHandover routes) {
        AgentStatus status = agent.status();
        if (status == null) {
            return;
        }
        boolean hasSuccessor =
                status.state() == AgentState.MASTER && status.acking().size() > 1;
        try {
            if (hasSuccessor) {
                // The agent does not pause writes if it loses the role while it prepares.
                replica.keepSends();
            }
            agent.resign(RESIGN_WITHIN_MS);
        } finally {
            permit.pause();
            virtualIp.letGo();
            forwarding.beginStop();
        }
        if (hasSuccessor) {
            routes.begin().join();
        }
    }
}
