package io.mqcontroller.shared.net;

import java.util.Objects;
import java.util.Optional;

/**
 * The one broker group for which a broker's certificate is valid.
 *
 * @param cluster {@code brokerClusterName}; empty: the group of that name in any cluster
 */
public record GroupLimit(Optional<String> cluster, String brokerName) {
    public GroupLimit {
        Objects.requireNonNull(cluster, "cluster");
        if (brokerName.isBlank() || cluster.filter(String::isBlank).isPresent()) {
            throw new IllegalArgumentException("a group must be NAME or CLUSTER/NAME");
        }
    }

    /** Reads {@code NAME} or {@code CLUSTER/NAME}. */
    public static GroupLimit parse(String text) {
        int slash = text.indexOf('/');
        return new GroupLimit(
                slash < 0 ? Optional.empty() : Optional.of(text.substring(0, slash)), text.substring(slash + 1));
    }

    public boolean allows(String requestedCluster, String requestedName) {
        return brokerName.equals(requestedName)
                && cluster.map(requestedCluster::equals).orElse(true);
    }

    @Override
    public String toString() {
        return cluster.map(name -> name + "/").orElse("") + brokerName;
    }
}
