package io.mqcontroller.agent.rocketmq.compat;

import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** Interprets how RocketMQ's authorization responds to the requests between agents. From 5.5.1 on it rejects every unknown code. */
public final class AgentRequestAuthorization {
    private AgentRequestAuthorization() {}

    /**
     * Whether this response to an agent's request may come from a broker without the agent: authorization rejects the unknown
     * code before the broker looks for a processor. If a permission is really missing, RocketMQ's own requests fail next.
     */
    public static boolean mayLackAgent(int responseCode) {
        return responseCode == ResponseCode.REQUEST_CODE_NOT_SUPPORTED || responseCode == ResponseCode.NO_PERMISSION;
    }
}
