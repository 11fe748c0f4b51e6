package io.mqcontroller.mqctl.config;

import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Holds the options that turn a {@code config} command from the controllers to the brokers of a cluster or group. */
@NullMarked
final class ScopeOptions {
    // An empty name, as from an unset shell variable, must not widen the scope.
    @Option(names = "--cluster", paramLabel = "NAME", description = "The central settings of this broker cluster.")
    private @Nullable String cluster;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "The central settings of this group, which take precedence over its cluster's.")
    private @Nullable String group;

    boolean isGiven() {
        return cluster != null || group != null;
    }

    GroupName name() throws CallException {
        GroupName.Builder name = GroupName.newBuilder();
        if (cluster != null) {
            name.setCluster(notBlank(cluster));
        }
        if (group != null) {
            int slash = group.indexOf('/');
            name.setBrokerName(notBlank(group.substring(slash + 1)));
            if (slash >= 0) {
                name.setCluster(notBlank(group.substring(0, slash)));
            }
        }
        if (!isGiven()) {
            throw new CallException(ExitCode.USAGE, "name the brokers with --cluster NAME or --group GROUP");
        } else if (cluster != null && !cluster.equals(name.getCluster())) {
            throw new CallException(ExitCode.USAGE, "--cluster and --group name different clusters");
        }
        return name.build();
    }

    private static String notBlank(String name) throws CallException {
        if (name.isBlank()) {
            throw new CallException(ExitCode.USAGE, "--cluster or --group has an empty name");
        }
        return name;
    }
}
