package io.mqcontroller.raft.node;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.raft.core.HardState;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftSettings;
import io.mqcontroller.raft.core.RecoveredState;
import io.mqcontroller.raft.transport.Transport;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bootstraps a cluster: keeps a member with a new store from taking part before it is certain that the member is new,
 * too. A member that has lost its disk looks like a member that starts for the first time; if it voted, entries that it
 * had acknowledged could be overwritten. The other members can tell: each remembers, durably and before it takes
 * anything from a peer, which store that peer came with ({@link io.mqcontroller.raft.transport.PeerStores}).
 *
 * <p>So a member with a new store takes part only when a majority <em>of the others</em> has welcomed it with this
 * store. Had it taken part with another store, a majority of the others would know that one; any two such majorities
 * share a member, and this member refuses. Of three members the first start needs all three, of five four.
 *
 * <p>A member whose damaged store was replaced remembers the new store, but has forgotten earlier ones. So at least half of the
 * others must have welcomed it without having forgotten: so many still share a member with each majority.
 *
 * <p>Members that have lost their own disks welcome any store. So one rejection outweighs all later welcomes.
 */
final class Bootstrap {
    private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);
    private static final long GREETING_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long LINE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SortedSet<NodeId> others;
    private final Set<NodeId> welcomes = new ConcurrentSkipListSet<>();
    private final Set<NodeId> remembering = new TreeSet<>();
    private boolean rejected;
    private volatile boolean done;

    /** @param others the first members of the cluster, but this one */
    Bootstrap(SortedSet<NodeId> others) {
        this.others = new TreeSet<>(others);
        done = others.isEmpty();
    }

    /**
     * The bootstrap of a member with this store: it waits for no other member if the store holds anything, or was made
     * to join a cluster.
     */
    static Bootstrap of(RaftSettings settings, RecoveredState recovered) {
        boolean isNew = recovered.incarnation() == RecoveredState.BOOTSTRAPPED
                && recovered.hardState().equals(HardState.INITIAL)
                && recovered.entries().isEmpty()
                && recovered.snapshot().isEmpty();
        SortedSet<NodeId> others = new TreeSet<>();
        if (isNew) {
            others.addAll(settings.bootstrap().members().keySet());
            others.remove(settings.self());
        }
        return new Bootstrap(others);
    }

    /**
     * A peer has accepted this member with its store. Any thread.
     *
     * @param remembers whether it would know if it had met this member with another store
     */
    synchronized void onWelcome(NodeId peer, boolean remembers) {
        if (!rejected && others.contains(peer)) {
            welcomes.add(peer);
            if (remembers) {
                remembering.add(peer);
            }
            done |= 2 * welcomes.size() > others.size() && 2 * remembering.size() >= others.size();
        }
    }

    /** A peer knows that this member is not new. Any thread. */
    synchronized void onRejected() {
        rejected = true;
    }

    /** Any thread. */
    boolean isDone() {
        return done;
    }

    /** Asks the others until enough have answered, or until it is to stop. Blocks. */
    void await(Transport transport, BooleanSupplier stopping) {
        long nextLineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        while (!done && !stopping.getAsBoolean()) {
            transport.greet();
            if (System.nanoTime() - nextLineNanos >= 0) {
                nextLineNanos = System.nanoTime() + LINE_PAUSE_NANOS;
                LOG.atInfo()
                        .addKeyValue("with", others)
                        .addKeyValue("needed", others.size() / 2 + 1)
                        .addKeyValue("welcomed_by", welcomes)
                        .addKeyValue(
                                "cause",
                                quoted("the store is new: this member votes when enough of the others have seen it"))
                        .log("event=waiting_for_first_contact");
            }
            LockSupport.parkNanos(this, GREETING_PAUSE_NANOS);
        }
        if (done && !others.isEmpty()) {
            LOG.atInfo().addKeyValue("welcomed_by", welcomes).log("event=first_contact_made");
        }
    }
}
