package io.mqcontroller.server.access;

import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.shared.net.GroupLimit;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Who asks, as far as he has proved it.
 *
 * @param role empty: nobody in particular
 * @param name under which he is known; for somebody unknown what is wrong with his proof, or an empty text
 * @param encrypted whether the connection is, so that nobody else can have seen the proof
 * @param remote his address
 * @param group to which the certificate of the connection limits a broker, whatever else it proves; empty: no limit
 */
public record Caller(
        Optional<UserRole> role,
        String name,
        Proof proof,
        boolean encrypted,
        String remote,
        Optional<GroupLimit> group) {
    public Caller {
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(proof, "proof");
        Objects.requireNonNull(remote, "remote");
        Objects.requireNonNull(group, "group");
    }

    /** By what somebody has proved who he is. */
    public enum Proof {
        NONE,
        CERTIFICATE,
        /** RocketMQ's signature, which says nothing about when it was made, nor for which request. */
        SIGNATURE,
        /** An answer to a challenge of this controller. */
        SECRET
    }

    /** Somebody who has proved nothing. */
    public static Caller unknown(boolean encrypted, String remote) {
        return new Caller(Optional.empty(), "", Proof.NONE, encrypted, remote, Optional.empty());
    }

    /** The same connection, with another proof. */
    public Caller as(UserRole provedRole, String provedName, Proof by) {
        return new Caller(Optional.of(provedRole), provedName, by, encrypted, remote, group);
    }

    /** The same connection, with a proof that is worth nothing. */
    public Caller because(String wrong) {
        return new Caller(Optional.empty(), wrong, Proof.NONE, encrypted, remote, group);
    }

    Caller limitedTo(Optional<GroupLimit> limit) {
        return new Caller(role, name, proof, encrypted, remote, limit);
    }

    /** The caller of a request about this group: a broker whose certificate is for another group has no role. */
    public Caller inGroup(String cluster, String brokerName) {
        return isBroker() && group.isPresent() && !group.get().allows(cluster, brokerName)
                ? because("the certificate is limited to the group " + group.get())
                : this;
    }

    public boolean isCertifiedBroker() {
        return proof == Proof.CERTIFICATE && isBroker();
    }

    private boolean isBroker() {
        return role.isPresent() && role.get() == UserRole.BROKER;
    }

    /** The host of the TCP connection. A PROXY header does not change it, because any client can send one. */
    public String host() {
        int begin = Math.max(remote.lastIndexOf('/'), remote.lastIndexOf(' ')) + 1;
        int port = remote.lastIndexOf(':');
        return port < begin ? remote.substring(begin) : remote.substring(begin, port);
    }

    /** For logs and the history: the address alone for somebody unknown. */
    @Override
    public String toString() {
        String address = remote.substring(remote.lastIndexOf('/') + 1);
        return role.isEmpty() ? address : name + " (" + proof.name().toLowerCase(Locale.ROOT) + ") " + address;
    }
}
