package io.mqcontroller.server.access;

import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.raft.transport.HostPort;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides which requests the grace period excuses: those for a replica that is registered, under its registered address, until it
 * first authenticates. Requests that only look up the leader or a master name no replica, so they are excused by their source host.
 * Holds a few words for each registered replica at most. Any thread.
 */
final class ExcusedReplicas {
    private final Set<ReplicaKey> authenticated = new HashSet<>();
    /** Behind NAT this differs from the registered host. */
    private final Map<ReplicaKey, String> sourceHosts = new HashMap<>();

    private Set<String> hosts = new HashSet<>();
    private volatile Supplier<ClusterMetadata> metadata = () -> ClusterMetadata.EMPTY;

    void watch(Supplier<ClusterMetadata> source) {
        metadata = source;
    }

    synchronized boolean excuses(Caller caller, Right needed, ReplicaClaim claim) {
        if (needed != Right.BROKER) {
            return needed == Right.LOOK_UP && hosts.contains(caller.host());
        }
        Optional<ReplicaKey> replica = registered(claim).filter(key -> !authenticated.contains(key));
        replica.ifPresent(key -> {
            if (sourceHosts.put(key, caller.host()) == null) {
                hosts.add(caller.host());
            }
        });
        return replica.isPresent();
    }

    /** A replica that has credentials needs no excuse, and no other client may use it. */
    synchronized void onAuthenticated(ReplicaClaim claim) {
        registered(claim).ifPresent(authenticated::add);
    }

    /** Updates the hosts whose look-ups are excused. */
    synchronized void refresh() {
        hosts = new HashSet<>();
        for (BrokerGroup group : metadata.get().groups().values()) {
            for (Replica replica : group.replicas().values()) {
                ReplicaKey key = new ReplicaKey(group.key(), replica.id());
                if (!authenticated.contains(key)) {
                    HostPort.read(replica.address()).map(HostPort::host).ifPresent(hosts::add);
                    Optional.ofNullable(sourceHosts.get(key)).ifPresent(hosts::add);
                }
            }
        }
    }

    private Optional<ReplicaKey> registered(ReplicaClaim claim) {
        if (claim.brokerId() < 1) {
            return Optional.empty();
        }
        BrokerId id = new BrokerId(claim.brokerId());
        return metadata.get().groupsNamed(claim.brokerName()).stream()
                .filter(group -> claim.cluster().isEmpty()
                        || claim.cluster().equals(group.key().cluster()))
                .filter(group -> group.has(id))
                .filter(group -> claim.address().isEmpty()
                        || claim.address().equals(group.replicas().get(id).address()))
                .findFirst()
                .map(group -> new ReplicaKey(group.key(), id));
    }
}
