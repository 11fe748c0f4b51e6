package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Replica;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica's id with one process, and tells a copy of a store from a broker that has moved to a new address.
 *
 * <p>A broker that has moved no longer runs at its old address. So a broker that claims an id is a copy if the owner of the id
 * sends a heartbeat after that claim. A copy stays rejected, also when the owner pauses or dies. This table is soft state of the
 * leader; an agent stores its rejection, and reports it to every later leader.
 */
public final class IdentityConflicts implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityConflicts.class);

    /** A broker that has sent nothing for so long was stopped. */
    private static final long FORGET_AFTER_MS = 30_000;

    private static final int MAX_CLAIMS = 1_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final MasterLeases leases;
    private final Map<Claimant, Claim> claims = new LinkedHashMap<>();

    /** A broker at another address than the recorded one of this replica. */
    public record Claimant(ReplicaKey replica, String address) {}

    private static final class Claim {
        final long firstMs;
        long lastMs;
        boolean copy;
        /** Whether its agent has stored the rejection. */
        boolean stored;

        Claim(long firstMs) {
            this.firstMs = firstMs;
        }
    }

    public IdentityConflicts(LoopClock clock, DecisionLog log, ReplicaLiveness liveness, MasterLeases leases) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.leases = leases;
    }

    /** Why this broker may not register, or not yet. */
    public <T> Optional<Reply.Refused<T>> check(Register request) {
        ReplicaKey key = new ReplicaKey(request.group(), request.id());
        Claimant claimant = new Claimant(key, request.address());
        if (request.rejected()) {
            note(claimant, true).ifPresent(claim -> claim.stored = true);
            return Optional.of(taken(claimant));
        }
        // An agent that has stored its rejection registers again only when an operator has lifted it.
        claims.computeIfPresent(claimant, (same, claim) -> claim.stored ? null : claim);
        Optional<Replica> recorded = recorded(key);
        boolean agents = request.agent() && recorded.filter(Replica::agent).isPresent();
        boolean contested = agents
                ? !recorded.get().address().equals(request.address()) && mayStillRun(key)
                : liveness.isTaken(key, request.address(), request.connection().value(), clock.nowMs());
        if (!contested && !isCopy(key, request.address())) {
            claims.remove(claimant);
            return Optional.empty();
        }
        note(claimant, false);
        // An agent takes BROKER_ID_TAKEN as final.
        return Optional.of(
                !request.agent() || isCopy(key, request.address())
                        ? taken(claimant)
                        : new Reply.Refused<>(
                                Refusal.OVERLOADED,
                                "replica " + key.id() + " of " + key.group() + " may still run at " + ownerOf(key)
                                        + "; try again"));
    }

    /** Why this heartbeat does not count. An agent registers before its first one, so its address must be the recorded one. */
    public <T> Optional<Reply.Refused<T>> check(AgentHeartbeat heartbeat, BrokerGroup group) {
        Replica recorded = group.replicas().get(heartbeat.id());
        if (!recorded.agent()) {
            return Optional.empty();
        }
        ReplicaKey key = new ReplicaKey(group.key(), heartbeat.id());
        long connection = heartbeat.connection().value();
        if (recorded.address().equals(heartbeat.address())) {
            if (liveness.isTaken(key, heartbeat.address(), connection, clock.nowMs())) {
                // An unmodified copy has reached this leader first.
                liveness.introduce(key, heartbeat.address(), connection, true, clock.nowMs());
            }
            return Optional.empty();
        }
        if (liveness.addressOf(key).equals(recorded.address())) {
            Claimant displaced = new Claimant(key, heartbeat.address());
            note(displaced, true);
            return Optional.of(taken(displaced));
        }
        // No broker has spoken from the recorded address, so the record may be older than this broker's move.
        return Optional.of(new Reply.Refused<>(
                Refusal.UNKNOWN_REPLICA,
                "replica " + key.id() + " of " + key.group() + " is recorded at " + recorded.address()
                        + "; it must register first"));
    }

    /** Whether the broker at this address is known to be a copy of the replica. */
    public boolean isCopy(ReplicaKey key, String address) {
        Claim claim = claims.isEmpty() ? null : claims.get(new Claimant(key, address));
        return claim != null && claim.copy && !isOver(claim);
    }

    /** Notes a heartbeat that was rejected because of its id. */
    public void onRejected(ReplicaKey key, String address) {
        if (log.isLeading()) {
            note(new Claimant(key, address), false);
        }
    }

    /** The rejected copies that still run. */
    public List<Claimant> copies() {
        claims.values().removeIf(this::isOver);
        return claims.entrySet().stream()
                .filter(claim -> claim.getValue().copy)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The refusal for a broker whose id another one has. */
    public <T> Reply.Refused<T> taken(Claimant claimant) {
        ReplicaKey key = claimant.replica();
        return new Reply.Refused<>(
                Refusal.BROKER_ID_TAKEN,
                "replica " + key.id() + " of " + key.group() + " belongs to the broker at " + ownerOf(key) + ", and "
                        + claimant.address()
                        + " has the same identity file; stop one of them, and keep both stores until you know"
                        + " which one has the newest messages");
    }

    /** A master's lease counts, too: it would be taken for the lease of the broker that registers. */
    private boolean mayStillRun(ReplicaKey key) {
        BrokerGroup group = log.group(key.group()).orElseThrow();
        return liveness.isAlive(key.group(), key.id())
                || liveness.isRestarting(key)
                || group.isMaster(key.id()) && leases.leftMs(group, clock.nowMs()) > 0;
    }

    /** @param certain whether the claimant is a copy, whatever the owner's heartbeats show */
    private Optional<Claim> note(Claimant claimant, boolean certain) {
        ReplicaKey key = claimant.replica();
        // The broker at the recorded address is the owner, unless it reports its own rejection.
        if (recorded(key)
                .filter(replica -> certain || !replica.address().equals(claimant.address()))
                .isEmpty()) {
            return Optional.empty();
        }
        long nowMs = clock.nowMs();
        Claim claim = claims.get(claimant);
        if (claim == null || isOver(claim)) {
            claims.values().removeIf(this::isOver);
            if (claims.size() >= MAX_CLAIMS) {
                return Optional.empty();
            }
            claim = new Claim(nowMs);
            claims.put(claimant, claim);
        }
        claim.lastMs = nowMs;
        long silentMs = liveness.silentMsOf(key.group(), key.id(), nowMs);
        boolean ownerSpoke = silentMs >= 0 && nowMs - silentMs > claim.firstMs;
        if (!claim.copy && (certain || ownerSpoke)) {
            claim.copy = true;
            LOG.atWarn()
                    .addKeyValue("group", key.group())
                    .addKeyValue("broker", key.id())
                    .addKeyValue("kept", ownerOf(key))
                    .addKeyValue("refused", claimant.address())
                    .log("event=broker_id_conflict");
        }
        return Optional.of(claim);
    }

    private boolean isOver(Claim claim) {
        return clock.nowMs() - claim.lastMs > FORGET_AFTER_MS;
    }

    private Optional<Replica> recorded(ReplicaKey key) {
        return log.group(key.group()).map(group -> group.replicas().get(key.id()));
    }

    private String ownerOf(ReplicaKey key) {
        String heard = liveness.addressOf(key);
        return heard.isEmpty() ? recorded(key).map(Replica::address).orElse("an unknown address") : heard;
    }

    @Override
    public void onFollowing() {
        claims.clear();
    }
}
