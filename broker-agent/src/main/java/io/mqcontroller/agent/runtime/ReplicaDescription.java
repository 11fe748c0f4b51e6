package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.replica.LastWriter;
import io.mqcontroller.agent.core.replica.LogExtent;
import io.mqcontroller.proto.controller.AgentStatus;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Holds what a heartbeat tells the controllers about the broker, beyond what the agent's core knows.
 *
 * @param status the fields that the broker measures itself
 * @param staysElectable whether the replica may stay electable outside the SyncStateSet: it syncs what it confirms, and is consistent
 * @param lastWriter empty if the broker started with an empty log, or with one that has epochs
 */
@NullMarked
public record ReplicaDescription(
        AgentStatus status, LogExtent log, boolean staysElectable, Optional<LastWriter> lastWriter) {}
