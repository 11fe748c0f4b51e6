package io.mqcontroller.mqctl.group;

import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.net.Addresses;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Names the replicas of one group for people: by host, with the port if several share it, and by id if the address is unknown. */
@NullMarked
public record ReplicaNames(Map<Long, String> addresses) {
    public static ReplicaNames in(GroupStatus group) {
        return new ReplicaNames(group.getReplicasList().stream()
                .collect(Collectors.toMap(ReplicaStatus::getBrokerId, ReplicaStatus::getAddress)));
    }

    public String of(long id) {
        String address = addresses.getOrDefault(id, "");
        if (address.isEmpty()) {
            return "replica " + id;
        }
        String host = Addresses.machine(address);
        return addresses.values().stream()
                                .map(Addresses::machine)
                                .filter(host::equals)
                                .count()
                        > 1
                ? address
                : host;
    }
}
