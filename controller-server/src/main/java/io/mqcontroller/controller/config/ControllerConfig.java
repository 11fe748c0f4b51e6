package io.mqcontroller.controller.config;

import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The daemon's configuration: checked, complete, with the values that can't change while it runs. {@link LiveConfig}
 * has those that can.
 *
 * @param cluster {@code controllerDLegerGroup}
 * @param token {@code controllerClusterToken}
 * @param self one of {@code members}
 * @param joins whether a member with an empty store waits to be added to a running cluster
 * @param members all controllers at the first start and where they listen, {@code self} included
 * @param advertised where brokers and tools reach them: the same ids
 * @param zones {@code controllerZones}, by id
 * @param network listening for peers, brokers and tools
 * @param http listening for metrics and probes
 * @param raft timing
 * @param brokerConnectionLossGraceMs a broker whose last connection is closed counts as dead after this long
 * @param masterLeaseMs for how long a master with an agent may take writes without hearing from the leader again
 * @param preferredMasterHoldMs a better replica takes over when it could for so long; 0: never
 * @param firstElectionWaitMs while only one replica holds data, and that is from before controller mode
 * @param restartElectionWaitMs while all members that are back may have lost the end of their logs
 * @param maxFlappingBackoffMs the longest extra wait for a late master
 * @param access who may do what
 * @param store folder of everything durable
 */
public record ControllerConfig(
        String cluster,
        Optional<String> token,
        NodeId self,
        boolean joins,
        SortedMap<NodeId, HostPort> members,
        SortedMap<NodeId, HostPort> advertised,
        SortedMap<String, String> zones,
        Path store,
        Network network,
        Http http,
        Raft raft,
        long brokerConnectionLossGraceMs,
        long masterLeaseMs,
        long preferredMasterHoldMs,
        long firstElectionWaitMs,
        long restartElectionWaitMs,
        long maxFlappingBackoffMs,
        AccessSettings access,
        LogFormat logFormat) {
    public ControllerConfig {
        Objects.requireNonNull(cluster, "cluster");
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        advertised = Collections.unmodifiableSortedMap(new TreeMap<>(advertised));
        if (!members.containsKey(self)) {
            throw new IllegalArgumentException("self " + self + " is not one of " + members.keySet());
        }
        if (!advertised.keySet().equals(members.keySet())) {
            throw new IllegalArgumentException(
                    "advertised " + advertised.keySet() + " are not the members " + members.keySet());
        }
    }

    /** The name that stores, snapshots and peers must share. Certificates and brokers know only {@link #cluster}. */
    public String raftCluster() {
        return token.map(text -> cluster + "/" + text).orElse(cluster);
    }

    /**
     * @param host to listen on
     * @param port to listen on: the one of {@code self} in {@code controllerDLegerPeers}
     */
    public record Network(String host, int port, int idleTimeoutSeconds, int maxConnections) {}

    /**
     * @param port 0: no HTTP
     * @param console whether to serve the console
     * @param consolePassword file with the hash of the console's password
     * @param tls whether it takes TLS, or sends browsers to it
     * @param free paths that need no login
     * @param metricsPerBroker whether to export series for each broker
     * @param metricsApacheNames whether to export the metrics of Apache's controller as well
     */
    public record Http(
            String host,
            int port,
            boolean console,
            Optional<Path> consolePassword,
            TlsSettings.Mode tls,
            List<String> free,
            boolean metricsPerBroker,
            boolean metricsApacheNames) {
        public Http {
            free = List.copyOf(free);
        }
    }

    /**
     * {@code heartbeatIntervalMs * 3 <= electionTimeoutMs}.
     *
     * @param diskReserveBytes room that is kept for the moment when the disk is full
     */
    public record Raft(
            long electionTimeoutMs, long heartbeatIntervalMs, long snapshotThresholdEntries, long diskReserveBytes) {}

    /** Format of log lines. */
    public enum LogFormat {
        TEXT,
        JSON
    }
}
