package io.mqcontroller.agent.core;

/**
 * Shuts the agent down. A master first runs a {@link HandOver}. It then fences its broker and gives its role back, so that the next
 * master can begin immediately. If the hand-over has left no other member with the whole log, one gets a last moment to catch up.
 */
final class Shutdown implements AgentTask {
    private static final long CATCH_UP_MS = 1_000;
    private static final long RESIGN_MS = 2_000;
    private static final long LOOK_MS = 10;
    /** After the leader has the resignation. The broker forwards to the winner; without one, it must ask the name servers. */
    private static final long ELECTION_MS = 250;

    private final SharedState shared;
    private final LeaderSearch search;
    private final SyncStateSetKeeper keeper;
    private final RoleSwitch roles;
    private final Heartbeats heartbeats;
    private final HandOver handOver;
    private Phase phase = Phase.NONE;
    private long dueMs = Long.MAX_VALUE;
    private long lookedMs;
    private boolean expectsElection;
    private int heldEpoch = SharedState.NO_EPOCH;

    private enum Phase {
        NONE,
        HANDING_OVER,
        CATCHING_UP,
        RESIGNING,
        OVER
    }

    Shutdown(
            SharedState shared,
            LeaderSearch search,
            SyncStateSetKeeper keeper,
            RoleSwitch roles,
            Heartbeats heartbeats,
            HandOver handOver) {
        this.shared = shared;
        this.search = search;
        this.keeper = keeper;
        this.roles = roles;
        this.heartbeats = heartbeats;
        this.handOver = handOver;
    }

    void begin() {
        if (shared.stopRequested) {
            return;
        }
        shared.stopRequested = true;
        expectsElection = shared.isMaster() && keeper.acking().size() > 1;
        if (expectsElection || handOver.isUnderWay()) {
            phase = Phase.HANDING_OVER;
            handOver.onStop();
        } else {
            fence();
        }
    }

    private void fence() {
        boolean elected = shared.isRegistered() && roles.isElected();
        boolean wrote = shared.isMaster();
        heldEpoch = shared.view.masterEpoch();
        shared.stopping = true;

        if (wrote) {
            roles.leaveRole("the agent stops");
        }
        if (!elected) {
            end();
            return;
        }
        phase = Phase.CATCHING_UP;
        lookedMs = shared.nowMs;
        dueMs = shared.nowMs + (wrote && !handOver.isComplete() ? CATCH_UP_MS : 0);
    }

    @Override
    public long dueMs() {
        return phase == Phase.CATCHING_UP ? Math.min(dueMs, lookedMs + LOOK_MS) : dueMs;
    }

    /** To be called only with a report that was made after the broker was fenced. */
    void onReport() {
        lookedMs = shared.nowMs;
        if (phase == Phase.CATCHING_UP && keeper.somebodyElseHasAll()) {
            resign();
        }
    }

    @Override
    public void advance() {
        if (phase == Phase.HANDING_OVER && !handOver.isUnderWay()) {
            fence();
        }
        if (phase == Phase.CATCHING_UP && shared.nowMs >= dueMs) {
            resign();
        }
        boolean replaced = shared.knownMasterEpoch > heldEpoch;
        if (phase == Phase.RESIGNING && (shared.nowMs >= dueMs || replaced)) {
            end();
        }
    }

    private void resign() {
        phase = Phase.RESIGNING;
        dueMs = shared.nowMs + RESIGN_MS;
        shared.resignedEpoch = heldEpoch;
        heartbeats.soon();
    }

    /** The leader has answered this heartbeat. */
    void onAnswered(long heartbeat) {
        if (phase == Phase.RESIGNING && heartbeats.hasResigned(heartbeat)) {
            dueMs = Math.min(dueMs, shared.nowMs + (expectsElection ? ELECTION_MS : 0));
        }
    }

    private void end() {
        phase = Phase.OVER;
        dueMs = Long.MAX_VALUE;
        search.stop();
        shared.become(AgentState.STOPPED, "nothing is held any more");
        shared.actions.add(new AgentAction.Stopped());
    }
}
