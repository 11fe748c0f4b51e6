package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.decide.ControllerZones;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.mastership.LeaseSettings;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftSettings;
import io.mqcontroller.raft.node.RaftNodeConfig;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.raft.transport.PeerSettings;
import io.mqcontroller.raft.transport.PeerStores;
import io.mqcontroller.server.agents.AgentSettings;
import io.mqcontroller.server.members.Feature;
import io.mqcontroller.server.port.RpcSettings;
import io.mqcontroller.server.remoting.RemotingSettings;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Derives the settings of each part of the daemon from the configuration. */
final class SettingsOf {
    private static final long FIRST_BYTES_TIMEOUT_MS = 5_000;

    private SettingsOf() {}

    static RaftNodeConfig raftNode(ControllerConfig config, Configuration firstMembers) {
        SecureRandom random = new SecureRandom();
        return RaftNodeConfig.of(raft(config, firstMembers), random.nextLong() | 1, random.nextLong());
    }

    private static RaftSettings raft(ControllerConfig config, Configuration firstMembers) {
        RaftSettings sound =
                RaftSettings.defaults(config.self(), firstMembers, config.raft().electionTimeoutMs());
        return sound.withPace(
                        config.raft().heartbeatIntervalMs(),
                        Math.max(1, config.raft().heartbeatIntervalMs() / 4))
                .withSnapshots(
                        config.raft().snapshotThresholdEntries(),
                        sound.snapshotThresholdBytes(),
                        sound.retainedEntries(),
                        sound.snapshotChunkBytes());
    }

    /** A connection to a peer is closed after two election timeouts of silence: by then the peer is gone or cut off. */
    static PeerSettings peers(ControllerConfig config, PeerStores stores) {
        SortedMap<NodeId, InetSocketAddress> peers = new TreeMap<>();
        config.members().forEach((id, address) -> peers.put(id, address.unresolved()));
        peers.remove(config.self());
        return new PeerSettings(
                config.raftCluster(),
                config.self(),
                config.members().get(config.self()).toString(),
                peers,
                2 * config.raft().electionTimeoutMs(),
                stores,
                Feature.capabilities());
    }

    static ControllerSettings loop(ControllerConfig config) {
        ControllerSettings sound = ControllerSettings.DEFAULT;
        return sound.withLiveness(sound.liveness()
                        .withConnectionLossGraceMs(config.brokerConnectionLossGraceMs())
                        .withRestartWaitMs(config.restartElectionWaitMs())
                        .withMaxFlappingBackoffMs(config.maxFlappingBackoffMs()))
                .withZones(new ControllerZones(config.zones()))
                .withLease(new LeaseSettings(config.masterLeaseMs()))
                .withPreferredMasterHoldMs(config.preferredMasterHoldMs())
                .withFirstElectionWaitForOldLogMs(config.firstElectionWaitMs());
    }

    static RemotingSettings remoting(ControllerConfig config) {
        RemotingSettings sound = RemotingSettings.DEFAULT;
        return sound.with(sound.connection().withIdleTimeoutMs(config.network().idleTimeoutSeconds() * 1_000L));
    }

    static AgentSettings agents(ControllerConfig config) {
        return AgentSettings.DEFAULT.withIdleTimeoutMs(config.network().idleTimeoutSeconds() * 1_000L);
    }

    static RpcSettings rpc(ControllerConfig config) {
        return new RpcSettings(
                config.network().host(),
                config.network().port(),
                config.network().maxConnections(),
                FIRST_BYTES_TIMEOUT_MS,
                config.http().port());
    }

    /** The addresses by which brokers reach the controllers. */
    static SortedMap<NodeId, String> advertised(ControllerConfig config) {
        SortedMap<NodeId, String> texts = new TreeMap<>();
        for (Map.Entry<NodeId, HostPort> member : config.advertised().entrySet()) {
            texts.put(member.getKey(), member.getValue().toString());
        }
        return texts;
    }
}
