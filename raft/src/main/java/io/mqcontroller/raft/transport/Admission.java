package io.mqcontroller.raft.transport;

import io.mqcontroller.proto.raft.Hello;
import io.mqcontroller.proto.raft.HelloRefusal;
import io.mqcontroller.raft.core.NodeId;
import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which connections of peers are accepted. What the dialling end says in its hello holds for every frame of the
 * connection, so this is the only place where members of other clusters, removed members, and members that have lost
 * their store are kept out. A member that is unknown here is let in: this member may be behind (thesis §4.1).
 */
final class Admission {
    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
    private static final int MAX_ID_CHARS = 255;

    private final PeerSettings settings;
    private final Executor blocking;
    private volatile SortedSet<NodeId> removed = Collections.emptySortedSet();

    /** A refusal: the reason is for the log and for the peer, {@code kind} tells the peer how to react. */
    record Refused(String reason, HelloRefusal kind) {
        static Refused because(String reason) {
            return new Refused(reason, HelloRefusal.HELLO_REFUSAL_UNSPECIFIED);
        }
    }

    /** @param blocking runs what may wait for the disk */
    Admission(PeerSettings settings, Executor blocking) {
        this.settings = settings;
        this.blocking = blocking;
    }

    void refuse(SortedSet<NodeId> removedMembers) {
        removed = Collections.unmodifiableSortedSet(new TreeSet<>(removedMembers));
    }

    /**
     * Decides, and remembers the store of an accepted member. Only for a peer that has authenticated, or does not have to.
     *
     * @param then told whether it is refused, perhaps on another thread; not at all if the process is ending
     */
    void decide(Hello hello, Consumer<Optional<Refused>> then) {
        Optional<Refused> refused = refusalOf(hello);
        if (refused.isPresent()) {
            then.accept(refused);
            return;
        }
        try {
            blocking.execute(() -> then.accept(refusalOfStore(hello)));
        } catch (RejectedExecutionException closing) {
            LOG.atDebug().addKeyValue("reason", "stopping").log("event=hello_not_decided");
        }
    }

    private Optional<Refused> refusalOf(Hello hello) {
        String dialler = RefusalLog.said(hello.getNodeId());
        if (!hello.getCluster().equals(settings.cluster())) {
            return Optional.of(Refused.because(dialler + " is a member of cluster "
                    + RefusalLog.said(hello.getCluster()) + ", and this is " + settings.self() + " of cluster "
                    + settings.cluster()));
        }
        if (!hello.getWantedNodeId().equals(settings.self().value())) {
            return Optional.of(Refused.because("this is member " + settings.self() + ", and " + dialler + " wants "
                    + RefusalLog.said(hello.getWantedNodeId())));
        }
        if (hello.getNodeId().isBlank()
                || hello.getNodeId().length() > MAX_ID_CHARS
                || hello.getNodeId().equals(settings.self().value())) {
            return Optional.of(
                    Refused.because("the connecting member says \"" + dialler + "\", and this is " + settings.self()));
        }
        if (hello.getProtocolVersion() < InboundPeerHandler.PROTOCOL_VERSION) {
            return Optional.of(Refused.because(dialler + " speaks protocol version " + hello.getProtocolVersion()
                    + ", older than " + InboundPeerHandler.PROTOCOL_VERSION));
        }
        if (hello.getStoreNumber() == 0 && settings.stores().ownNumber() != 0) {
            return Optional.of(Refused.because(dialler + " does not identify its store"));
        }
        if (removed.contains(new NodeId(hello.getNodeId()))) {
            return Optional.of(new Refused(
                    dialler + " was removed from cluster " + settings.cluster() + "; to come back it needs a new id",
                    HelloRefusal.REMOVED));
        }
        return Optional.empty();
    }

    private Optional<Refused> refusalOfStore(Hello hello) {
        String dialler = RefusalLog.said(hello.getNodeId());
        try {
            NodeId member = new NodeId(hello.getNodeId());
            if (settings.stores().isStoreOf(member, hello.getStoreNumber(), hello.getReplacesLost())) {
                return Optional.empty();
            }
            return Optional.of(new Refused(
                    dialler + " has another store than the one that " + settings.self()
                            + " has recorded, so its original store is lost: remove " + dialler
                            + " from the cluster, and add it again under a new id",
                    HelloRefusal.ANOTHER_STORE));
        } catch (IOException unreadable) {
            return Optional.of(
                    Refused.because("whether this is the store of " + dialler + " is not known: " + unreadable));
        }
    }
}
