package io.mqcontroller.controller.state;

import io.mqcontroller.proto.controller.GroupName;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Names the brokers to which central settings apply: a broker cluster, or one of its groups. A cluster sorts directly before its groups.
 *
 * @param brokerName empty for the whole cluster
 */
@NullMarked
public record SettingsScope(String cluster, String brokerName) implements Comparable<SettingsScope> {
    public static SettingsScope of(GroupKey group) {
        return new SettingsScope(group.cluster(), group.brokerName());
    }

    public static SettingsScope of(GroupName name) {
        return new SettingsScope(name.getCluster(), name.getBrokerName());
    }

    public static SettingsScope ofCluster(String cluster) {
        return new SettingsScope(cluster, "");
    }

    public boolean isCluster() {
        return brokerName.isEmpty();
    }

    public Optional<GroupKey> group() {
        return isCluster() ? Optional.empty() : Optional.of(new GroupKey(cluster, brokerName));
    }

    public GroupName name() {
        return GroupName.newBuilder()
                .setCluster(cluster)
                .setBrokerName(brokerName)
                .build();
    }

    @Override
    public int compareTo(SettingsScope other) {
        int byCluster = cluster.compareTo(other.cluster);
        return byCluster != 0 ? byCluster : brokerName.compareTo(other.brokerName);
    }

    @Override
    public String toString() {
        return isCluster() ? "cluster " + cluster : "group " + cluster + "/" + brokerName;
    }
}
