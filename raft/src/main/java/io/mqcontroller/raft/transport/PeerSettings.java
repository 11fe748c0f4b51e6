package io.mqcontroller.raft.transport;

import io.mqcontroller.raft.core.NodeId;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of the transport: the peers at first, and what this member tells them about itself.
 *
 * @param cluster name of the cluster ({@code controllerDLegerGroup}): members of another one are refused
 * @param self this member
 * @param address {@code host:port} under which other members reach this one; empty: they know it already
 * @param peers the other members and where they listen; unresolved addresses are resolved anew at each attempt
 * @param silenceTimeoutMs a connection on which the other side has answered nothing for this long is given up; pings go
 *     out at a quarter of it
 * @param stores which store each member comes with
 * @param version of this member's release, for its peers; empty if it has none
 */
public record PeerSettings(
        String cluster,
        NodeId self,
        String address,
        SortedMap<NodeId, InetSocketAddress> peers,
        long silenceTimeoutMs,
        PeerStores stores,
        String version) {
    public PeerSettings {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(stores, "stores");
        if (peers.containsKey(self)) {
            throw new IllegalArgumentException("self " + self + " is not a peer of itself: " + peers.keySet());
        }
        if (silenceTimeoutMs < 4) {
            throw new IllegalArgumentException("the silence timeout is from 4 ms on: " + silenceTimeoutMs + " ms");
        }
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    }

    /**
     * The settings of {@code self} in a cluster whose members all know one another's addresses.
     *
     * @param members all of them, {@code self} too
     * @param silenceTimeoutMs as above; twice the election timeout is sound
     */
    public static PeerSettings of(
            String cluster,
            NodeId self,
            SortedMap<NodeId, InetSocketAddress> members,
            long silenceTimeoutMs,
            PeerStores stores) {
        SortedMap<NodeId, InetSocketAddress> peers = new TreeMap<>(members);
        peers.remove(self);
        return new PeerSettings(cluster, self, "", peers, silenceTimeoutMs, stores, "");
    }
}
