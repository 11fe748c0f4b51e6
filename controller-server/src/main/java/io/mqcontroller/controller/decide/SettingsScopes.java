package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.BrokerSettingsReply;
import io.mqcontroller.proto.controller.CentralSetting;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the cluster or group that an operator names, and lists its central settings. */
@NullMarked
public final class SettingsScopes {
    private static final int MAX_NAMED_CLUSTERS = 10;

    private SettingsScopes() {}

    /**
     * Settings under a misspelt name would reach no broker, so a name must be registered or have settings already.
     *
     * @param named its cluster may be empty if only one has a group of that name
     * @param mayBeNew whether the operator has said that its brokers have yet to register
     */
    public static Decision<SettingsScope> resolve(ClusterMetadata state, SettingsScope named, boolean mayBeNew) {
        if (mayBeNew && !named.cluster().isEmpty()) {
            return Decision.noChange(named);
        }
        List<SettingsScope> found = known(state)
                .filter(scope -> named.cluster().isEmpty() || scope.cluster().equals(named.cluster()))
                .filter(scope -> named.isCluster() || scope.brokerName().equals(named.brokerName()))
                .map(scope -> new SettingsScope(scope.cluster(), named.brokerName()))
                .distinct()
                .toList();
        return switch (found.size()) {
            case 0 -> Decision.refused(Refusal.UNKNOWN_GROUP, unknown(state, named));
            case 1 -> Decision.noChange(found.getFirst());
            default ->
                Decision.refused(
                        Refusal.AMBIGUOUS_GROUP,
                        "several clusters have a group " + named.brokerName() + " (" + clustersOf(found.stream())
                                + "); add --cluster");
        };
    }

    private static Stream<SettingsScope> known(ClusterMetadata state) {
        return Stream.concat(
                state.groups().keySet().stream().map(SettingsScope::of), state.settings().scopes().keySet().stream());
    }

    private static String unknown(ClusterMetadata state, SettingsScope named) {
        String clusters = clustersOf(known(state));
        String what = named.cluster().isEmpty() ? "group " + named.brokerName() : named.toString();
        return what + " is not known; "
                + (named.isCluster() && !clusters.isEmpty()
                        ? "the clusters are " + clusters
                        : "\"mqctl group list\" lists the groups")
                + ". To set a value before its brokers first start, add "
                + (named.cluster().isEmpty() ? "--cluster NAME --new" : "--new");
    }

    private static String clustersOf(Stream<SettingsScope> scopes) {
        return scopes.map(SettingsScope::cluster)
                .distinct()
                .sorted()
                .limit(MAX_NAMED_CLUSTERS)
                .collect(Collectors.joining(", "));
    }

    static List<BrokerGroup> groupsIn(ClusterMetadata state, SettingsScope scope) {
        return scope.group()
                .map(key -> state.group(key).stream())
                .orElseGet(() -> state.groups().values().stream()
                        .filter(group -> group.key().cluster().equals(scope.cluster())))
                .toList();
    }

    /** A cluster's settings with those of all its groups, or a group's settings with those of its cluster. */
    public static BrokerSettingsReply list(ClusterMetadata state, SettingsScope scope) {
        List<CentralSetting> settings = state.settings().scopes().keySet().stream()
                .filter(other -> other.cluster().equals(scope.cluster())
                        && (scope.isCluster() || other.isCluster() || other.equals(scope)))
                .flatMap(other -> state.settings().own(other).getSettingsList().stream())
                .sorted(Comparator.comparing(CentralSetting::getKey))
                .toList();
        return BrokerSettingsReply.newBuilder()
                .setScope(scope.name())
                .addAllSettings(settings)
                .build();
    }
}
