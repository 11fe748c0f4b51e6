package io.mqcontroller.server.port;

import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.ConfiguredMember;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The controllers of this cluster, their addresses for brokers and their leader, as this controller knows them at this moment.
 * The members are those of the configuration in force; addresses for brokers stand in it behind a comma, where they
 * differ from those for peers.
 *
 * @param group {@code controllerDLegerGroup}
 * @param raftCluster the same with the token of a restore
 * @param told {@code host:port} for brokers, of members without an address in the configuration
 * @param status of this node; read from any thread
 */
public record ControllerMembers(
        String group, String raftCluster, SortedMap<NodeId, String> told, Supplier<RaftStatus> status) {
    public ControllerMembers {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(status, "status");
        told = Collections.unmodifiableSortedMap(new TreeMap<>(told));
    }

    /**
     * Formats the addresses of a member as the configuration holds them: for peers, and behind a comma for brokers if that
     * differs.
     */
    public static String addressOf(String forPeers, String forBrokers) {
        return forPeers.equals(forBrokers) ? forPeers : forPeers + "," + forBrokers;
    }

    /** The addresses for brokers of all members that can lead; learners can't. */
    public SortedMap<NodeId, String> addresses() {
        return addressesIn(status.get().configuration());
    }

    public SortedMap<NodeId, String> addressesIn(Configuration now) {
        if (now.members().isEmpty()) {
            return told;
        }
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        for (ConfiguredMember member : now.members().values()) {
            String address = member.address().substring(member.address().indexOf(',') + 1);
            if (now.isVoter(member.id())) {
                addresses.put(member.id(), address.isEmpty() ? told.getOrDefault(member.id(), "") : address);
            }
        }
        return addresses;
    }

    /**
     * The controller to ask for what only a leader answers. Without a leader's address a broker asks the next controller at once;
     * with the address of one that cannot answer yet it would stay there until its next round. So a leader names itself only
     * when it may answer.
     */
    public Optional<NodeId> leader() {
        RaftStatus now = status.get();
        return now.role() == RoleName.LEADER && !now.ready() ? Optional.empty() : now.leader();
    }

    /** The id of this controller. */
    public NodeId self() {
        return status.get().self();
    }
}
