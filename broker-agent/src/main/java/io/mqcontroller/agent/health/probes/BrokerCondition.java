package io.mqcontroller.agent.health.probes;

import io.mqcontroller.agent.core.AgentStatus;

/**
 * Holds what the probes need to know about a broker that has started.
 *
 * @param agentFailed whether the agent has failed in a way that only a restart repairs
 * @param writable whether the write permit is valid
 * @param alignedEpoch the epoch under which the store leads or replicates; 0: it does neither
 * @param unfit why the broker should not be master; empty: no reason
 */
public record BrokerCondition(
        AgentStatus status, boolean agentFailed, boolean writable, int alignedEpoch, String unfit) {}
