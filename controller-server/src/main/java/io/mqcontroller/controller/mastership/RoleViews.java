package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.shared.broker.PeerProfile;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds a {@link RoleView} of a group, with the liveness of its replicas. */
public final class RoleViews {
    private RoleViews() {}

    public static RoleView of(BrokerGroup group, ReplicaLiveness liveness) {
        SortedMap<BrokerId, Boolean> alive = new TreeMap<>();
        SortedMap<BrokerId, String> haAddresses = new TreeMap<>();
        SortedMap<BrokerId, PeerProfile> profiles = new TreeMap<>();
        SortedMap<BrokerId, String> heardFrom = new TreeMap<>();
        for (BrokerId id : group.replicas().keySet()) {
            alive.put(id, liveness.isAlive(group.key(), id));
            ReplicaKey key = new ReplicaKey(group.key(), id);
            profiles.put(id, liveness.profileOf(key));
            String source = liveness.sourceOf(key);
            if (!source.isEmpty()) {
                heardFrom.put(id, source);
            }
            String haAddress = liveness.haAddressOf(key);
            if (!haAddress.isEmpty()) {
                haAddresses.put(id, haAddress);
            }
        }
        boolean masterAlive =
                group.master().isPresent() && alive.getOrDefault(group.master().get(), false);
        return new RoleView(group, masterAlive, alive, haAddresses, liveness.zonesOf(group), profiles, heardFrom);
    }
}
