package io.mqcontroller.mqctl.group.replicas;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Names the RocketMQ release of one replica, as its agent has reported it to the leader.
 *
 * @param version empty: not reported, as by an unmodified broker or a dead replica
 * @param warning empty unless the agent was not tested with this release
 */
public record ReplicaRelease(GroupName group, long brokerId, String address, String version, String warning) {
    private static final int MAX_NAMED = 5;

    /** Asks the leader for the releases of all replicas, ordered by group and id. */
    public static List<ReplicaRelease> ofAll(Controllers controllers) throws CallException {
        return of(Groups.all(controllers, ""));
    }

    public static List<ReplicaRelease> of(List<GroupStatus> groups) {
        List<ReplicaRelease> releases = new ArrayList<>();
        for (GroupStatus group : groups) {
            for (ReplicaStatus replica : group.getReplicasList()) {
                releases.add(new ReplicaRelease(
                        group.getGroup(),
                        replica.getBrokerId(),
                        replica.getAddress(),
                        replica.getBrokerVersion(),
                        replica.getBrokerVersionWarning()));
            }
        }
        return releases;
    }

    /** One line for each distinct warning, which begins with the replicas that report it. */
    public static List<String> warnings(List<ReplicaRelease> releases) {
        SortedMap<String, List<String>> byWarning = new TreeMap<>();
        for (ReplicaRelease release : releases) {
            if (!release.warning.isEmpty()) {
                byWarning
                        .computeIfAbsent(release.warning, warning -> new ArrayList<>())
                        .add(release.name());
            }
        }
        return byWarning.entrySet().stream()
                .map(entry -> shortened(entry.getValue()) + ": " + entry.getKey())
                .toList();
    }

    private static String shortened(List<String> names) {
        return names.size() <= MAX_NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMED)) + " and " + (names.size() - MAX_NAMED) + " more";
    }

    private String name() {
        return Groups.name(group) + " replica " + brokerId;
    }
}
