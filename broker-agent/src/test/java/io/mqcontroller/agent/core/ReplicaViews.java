package io.mqcontroller.agent.core;

import io.mqcontroller.shared.broker.PeerProfile;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Makes views of replicas whose source hosts and profile are unknown. */
@NullMarked
public final class ReplicaViews {
    private ReplicaViews() {}

    public static ReplicaView of(long brokerId, String address, String haAddress, boolean alive, boolean agent) {
        return of(brokerId, address, haAddress, alive, agent, "");
    }

    public static ReplicaView of(
            long brokerId, String address, String haAddress, boolean alive, boolean agent, String zone) {
        return new ReplicaView(brokerId, address, haAddress, alive, agent, zone, List.of(), PeerProfile.PLAIN);
    }
}
