package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.BrokerRelease;
import io.mqcontroller.agent.core.replica.Durability;
import io.mqcontroller.agent.core.replica.LastWriter;
import io.mqcontroller.agent.core.replica.LogExtent;
import io.mqcontroller.agent.core.replica.StoreCondition;
import io.mqcontroller.agent.core.reports.HealthReport;
import io.mqcontroller.agent.core.reports.LogComparison;
import io.mqcontroller.agent.core.reports.WorkProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Holds what a heartbeat tells the controllers about the broker, beyond what the agent's core knows.
 *
 * @param clientSettings the settings that change what clients get, in the form of
 *     {@link io.mqcontroller.shared.broker.ClientSettings#changed}
 * @param peerTokenDigest the hash of the token by which other agents recognize this broker's requests
 * @param certificateExpiry empty if the broker has no TLS certificate
 * @param staysElectable whether the replica may stay electable outside the SyncStateSet: it syncs what it confirms, and is consistent
 * @param lastWriter empty if the broker started with an empty log, or with one that has epochs
 * @param logComparison empty if the log is never compared with the master's
 * @param cutOff tells people what was truncated because the master did not have it, and where it is kept
 * @param health empty before the first measurement
 * @param work the long steps that are under way
 * @param connectedSlaves the slaves that replicate this master's log, including those that may not join the SyncStateSet yet
 */
@NullMarked
public record ReplicaDescription(
        BrokerRelease release,
        Durability durability,
        Map<String, String> clientSettings,
        String peerTokenDigest,
        Optional<Instant> certificateExpiry,
        StoreCondition store,
        LogExtent log,
        boolean staysElectable,
        Optional<LastWriter> lastWriter,
        Optional<LogComparison> logComparison,
        Optional<String> cutOff,
        Optional<HealthReport> health,
        List<WorkProgress> work,
        List<Long> connectedSlaves) {}
