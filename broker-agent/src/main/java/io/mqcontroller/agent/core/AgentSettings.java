package io.mqcontroller.agent.core;

import io.mqcontroller.shared.config.Setting;
import io.mqcontroller.shared.config.SettingValues;

/**
 * Holds an agent's group and addresses, and the values of the {@link AgentKeys}.
 *
 * @param address host:port of the broker's remoting port
 * @param haAddress host:port from which other replicas copy its log
 */
public record AgentSettings(String cluster, String brokerName, String address, String haAddress, SettingValues values) {

    /** A slave whose connection is gone for longer leaves the SyncStateSet. */
    public static final long HA_CONNECTION_LOSS_GRACE_MS = 500;

    /** A leader that does not respond for so long is left. A slow link gets more time. */
    public static final long REQUEST_TIMEOUT_MS = 1_000;

    /** The value of a key that is required, or has a default. */
    public <T> T get(Setting<T> key) {
        return values.get(key);
    }

    /** How long a peer is asked to accept no writes as master, and the longest promise that this agent gives. */
    public long leaseMs() {
        return get(AgentKeys.LEASE_MS);
    }

    public LeaseMode leaseMode() {
        return get(AgentKeys.LEASE_MODE);
    }

    public long heartbeatTimeoutMs() {
        return values.find(AgentKeys.HEARTBEAT_TIMEOUT_MS).orElse(leaseMs());
    }

    public long wantedHeartbeatIntervalMs() {
        return values.find(AgentKeys.HEARTBEAT_INTERVAL_MS).orElse(Math.min(500, leaseMs() / 4));
    }

    /** Three heartbeats must fit into the lease and into the timeout. */
    public long heartbeatIntervalMs() {
        return Math.min(wantedHeartbeatIntervalMs(), Math.min(leaseMs(), heartbeatTimeoutMs()) / 3);
    }

    /** The margin that the agent takes off a span of time for clocks that do not run alike. */
    long driftMs(long spanMs) {
        return spanMs / 20;
    }
}
