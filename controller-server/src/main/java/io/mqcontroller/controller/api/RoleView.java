package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.shared.broker.PeerProfile;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A group with the liveness of its replicas, as replies show it.
 *
 * @param masterAlive whether it is alive just now
 * @param alive whether each replica is alive just now
 * @param haAddresses from which slaves copy the logs of replicas, where known
 * @param zones of the replicas, where known
 * @param profiles of the replicas, as far as their agents have reported to this leader
 * @param heardFrom the IP address of each living replica's newest heartbeat, where known
 */
public record RoleView(
        BrokerGroup group,
        boolean masterAlive,
        SortedMap<BrokerId, Boolean> alive,
        SortedMap<BrokerId, String> haAddresses,
        SortedMap<BrokerId, String> zones,
        SortedMap<BrokerId, PeerProfile> profiles,
        SortedMap<BrokerId, String> heardFrom) {
    public RoleView {
        Objects.requireNonNull(group, "group");
    }

    /** The IP addresses from which a replica connects. They are recorded only in protected mode, but a master needs them in any. */
    public List<String> sourceHostsOf(BrokerId id) {
        List<String> recorded = group.replicas().get(id).binding().hosts();
        String newest = heardFrom.get(id);
        return newest == null || recorded.contains(newest)
                ? recorded
                : Stream.concat(Stream.of(newest), recorded.stream()).toList();
    }

    /** The recorded master, alive or not. */
    public Optional<BrokerId> master() {
        return group.master();
    }
}
