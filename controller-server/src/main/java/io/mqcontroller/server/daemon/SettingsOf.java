package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftSettings;
import io.mqcontroller.raft.node.RaftNodeConfig;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.raft.transport.PeerSettings;
import io.mqcontroller.raft.transport.PeerStores;
import io.mqcontroller.server.agents.AgentSettings;
import io.mqcontroller.server.port.RpcSettings;
import io.mqcontroller.server.remoting.RemotingSettings;
import io.mqcontroller.wire.Version;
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
        RaftSettings sound = RaftSettings.defaults(config.self(), firstMembers, config.get(Settings.ELECTION_TIMEOUT));
        return sound.withPace(
                        config.get(Settings.HEARTBEAT_INTERVAL),
                        Math.max(1, config.get(Settings.HEARTBEAT_INTERVAL) / 4))
                .withSnapshots(
                        config.get(Settings.SNAPSHOT_ENTRIES),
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
                2 * config.get(Settings.ELECTION_TIMEOUT),
                stores,
                Version.current());
    }

    static RemotingSettings remoting(ControllerConfig config) {
        RemotingSettings sound = RemotingSettings.DEFAULT;
        return sound.with(sound.connection().withIdleTimeoutMs(config.get(Settings.IDLE_TIMEOUT_MS)));
    }

    static AgentSettings agents(ControllerConfig config) {
        return AgentSettings.DEFAULT.withIdleTimeoutMs(config.get(Settings.IDLE_TIMEOUT_MS));
    }

    static RpcSettings rpc(ControllerConfig config) {
        return new RpcSettings(
                config.get(Settings.BIND),
                config.members().get(config.self()).port(),
                config.get(Settings.MAX_CONNECTIONS),
                FIRST_BYTES_TIMEOUT_MS,
                config.get(Settings.HTTP_PORT));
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
