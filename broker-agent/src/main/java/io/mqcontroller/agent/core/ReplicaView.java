package io.mqcontroller.agent.core;

import io.mqcontroller.shared.broker.PeerProfile;
import java.util.List;
import java.util.Objects;

/**
 * A replica as the controllers know it.
 *
 * @param haAddress address from which other replicas copy its log; empty: not known
 * @param agent whether it has an agent
 * @param zone its {@code brokerZone}; empty: none, or not known
 * @param sourceHosts the IP addresses from which it has connected to the controllers; empty: none is known
 * @param profile what its agent has reported to the leader
 */
public record ReplicaView(
        long brokerId,
        String address,
        String haAddress,
        boolean alive,
        boolean agent,
        String zone,
        List<String> sourceHosts,
        PeerProfile profile) {
    public ReplicaView {
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(haAddress, "haAddress");
        Objects.requireNonNull(zone, "zone");
        sourceHosts = List.copyOf(sourceHosts);
    }

    /** Whether the controllers have recorded this replica without the agent. One that they have not named yet may have it. */
    public static boolean isUnmodified(long brokerId, List<ReplicaView> replicas) {
        for (ReplicaView replica : replicas) {
            if (replica.brokerId == brokerId) {
                return !replica.agent;
            }
        }
        return false;
    }
}
