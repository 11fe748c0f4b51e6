package io.mqcontroller.agent.rocketmq.compat;

import io.mqcontroller.agent.rocketmq.compat.RocketMqRelease.Trait;
import io.mqcontroller.agent.runtime.AgentRequest;
import org.apache.rocketmq.common.action.Action;
import org.apache.rocketmq.common.action.RocketMQAction;
import org.apache.rocketmq.common.resource.ResourceType;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Fits the requests between agents into RocketMQ's authorization. From 5.5.1 on it rejects a request whose code has no resource,
 * also for a super user.
 */
public final class AgentRequestAuthorization {
    private AgentRequestAuthorization() {}

    /** Tells RocketMQ which permission the requests need. It reads the code only for headers that it finds in its own jar. */
    @RocketMQAction(value = 0, resource = ResourceType.CLUSTER, action = Action.UPDATE)
    public static final class Header implements CommandCustomHeader {
        @Override
        public void checkFields() {
            // It has none: the processors read the request themselves.
        }
    }

    /** Makes the requests need the permission to update the cluster. To be called before the ports open. */
    public static void register() {
        if (RocketMqRelease.running().has(Trait.REJECTS_REQUESTS_WITHOUT_RESOURCE)) {
            for (AgentRequest request : AgentRequest.values()) {
                StoreInternals.registerHeader(request.code(), Header.class);
            }
        }
    }

    /**
     * Whether this response to an agent's request may come from a broker without the agent: authorization rejects the unknown
     * code before the broker looks for a processor. If a permission is really missing, RocketMQ's own requests fail next.
     */
    public static boolean mayLackAgent(int responseCode) {
        return responseCode == ResponseCode.REQUEST_CODE_NOT_SUPPORTED || responseCode == ResponseCode.NO_PERMISSION;
    }
}
