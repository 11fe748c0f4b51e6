package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.AgentAction.Note.Kind;
import java.util.SortedSet;

/**
 * Computes until when the broker may take writes. There are three sources, of which the latest counts: a lease of the
 * controllers, being alone in the recorded SyncStateSet, the confirmation of all peers. None counts before the first
 * lease under an epoch, while {@link KeptMembers} are awaited, or before the agent's own promise to a peer has run out.
 * The permit is a time, not a command: a
 * process that was frozen wakes up fenced.
 */
final class WriteFencing implements AgentTask {
    static final long FENCED = Long.MIN_VALUE;

    private final SharedState shared;
    private final ControllerLease lease;
    private final SyncStateSetKeeper keeper;
    private final PeerConfirmation peers;
    private final Promises promises;
    private long allowedUntilMs = FENCED;
    private int allowedEpoch = SharedState.NO_EPOCH;
    private long fencings;

    WriteFencing(
            SharedState shared,
            ControllerLease lease,
            SyncStateSetKeeper keeper,
            PeerConfirmation peers,
            Promises promises) {
        this.shared = shared;
        this.lease = lease;
        this.keeper = keeper;
        this.peers = peers;
        this.promises = promises;
    }

    boolean isAlone() {
        SortedSet<Long> confirmed = keeper.confirmed().members();
        return SafetyRules.isAlone(shared.brokerId, confirmed, keeper.isChanging()) && !keeper.withholds();
    }

    long allowedUntilMs() {
        return allowedUntilMs;
    }

    /** Whether the broker has the master's role, but no permit. */
    boolean blocksMaster() {
        return shared.isMaster() && untilMs() == FENCED;
    }

    long fencings() {
        return fencings;
    }

    @Override
    public long dueMs() {
        if (!shared.isMaster()) {
            return Long.MAX_VALUE;
        }
        if (shared.nowMs < promises.untilMs()) {
            return promises.untilMs();
        }
        return allowedUntilMs == FENCED ? Long.MAX_VALUE : allowedUntilMs;
    }

    private long untilMs() {
        // Until the first lease the controllers may elect a former member, which would lack what is written here.
        if (!shared.isMaster()
                || !lease.wasGranted()
                || keeper.awaitsMembers()
                || shared.stopping
                || shared.isolated
                || shared.nowMs < promises.untilMs()) {
            return FENCED;
        }
        long untilMs = switch (shared.settings.leaseMode()) {
            case AVAILABLE -> Long.MAX_VALUE;
            case STRICT -> lease.untilMs();
            case SAFE -> isAlone() ? Long.MAX_VALUE : Math.max(lease.untilMs(), peers.confirmedUntilMs());
        };
        return untilMs > shared.nowMs ? untilMs : FENCED;
    }

    /** Tells the broker what has changed; called when all else of a step is known. */
    void refresh() {
        long untilMs = untilMs();
        boolean sameEpoch = allowedEpoch == shared.roleEpoch;
        if (untilMs == allowedUntilMs && (sameEpoch || untilMs == FENCED)) {
            return;
        }
        boolean wasFenced = allowedUntilMs == FENCED;
        if (untilMs == FENCED) {
            fencings++;
            String reason = shared.isMaster() ? whyNot() : "not master: " + shared.state;
            shared.actions.addFirst(new AgentAction.Fence(reason));
            shared.actions.note(Kind.FENCED, reason);
        } else if (untilMs < allowedUntilMs) {
            shared.actions.addFirst(new AgentAction.AllowWrites(shared.roleEpoch, untilMs));
        } else {
            shared.actions.add(new AgentAction.AllowWrites(shared.roleEpoch, untilMs));
        }
        if (wasFenced) {
            shared.actions.note(Kind.WRITABLE, "under epoch " + shared.roleEpoch);
        }
        allowedUntilMs = untilMs;
        allowedEpoch = shared.roleEpoch;
    }

    private String whyNot() {
        if (shared.stopping) {
            return "the agent stops";
        }
        if (shared.isolated) {
            return SharedState.ISOLATED;
        }
        if (shared.nowMs < promises.untilMs()) {
            return "it has promised a peer not to accept writes";
        }
        return shared.settings.leaseMode() == LeaseMode.STRICT || keeper.withholds()
                ? "no lease from the controllers"
                : "no lease from the controllers, and not all of " + keeper.acking() + " confirm";
    }
}
