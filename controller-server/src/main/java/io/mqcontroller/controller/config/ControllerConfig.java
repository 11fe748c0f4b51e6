package io.mqcontroller.controller.config;

import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.config.Setting;
import io.mqcontroller.shared.config.SettingValues;
import java.nio.file.Path;
import java.util.SortedMap;

/**
 * The daemon's configuration as it was at the start, checked and complete. {@link LiveConfig} has the values that can change.
 *
 * @param access who may do what
 */
public record ControllerConfig(SettingValues values, AccessSettings access) {

    /** The value of a key in {@link Settings} that is required, or has a default. */
    public <T> T get(Setting<T> setting) {
        return values.get(setting);
    }

    public String cluster() {
        return get(Settings.GROUP);
    }

    /** The name that stores, snapshots and peers must share. Certificates and brokers know only {@link #cluster}. */
    public String raftCluster() {
        return values.find(Settings.TOKEN).map(token -> cluster() + "/" + token).orElse(cluster());
    }

    public NodeId self() {
        return new NodeId(get(Settings.SELF));
    }

    /** Whether a member with an empty store waits to be added to a running cluster. */
    public boolean joins() {
        return get(Settings.INITIAL_STATE).equals("existing");
    }

    /** All controllers at the first start, {@link #self} included. */
    public SortedMap<NodeId, HostPort> members() {
        return get(Settings.PEERS);
    }

    /** Where brokers and tools reach the {@link #members}. */
    public SortedMap<NodeId, HostPort> advertised() {
        return get(Settings.ADVERTISED);
    }

    public Path store() {
        return get(Settings.STORE);
    }
}
