package io.mqcontroller.agent.core;

/**
 * Shuts the agent down. A master stops taking writes, waits a moment for those that have begun and for another member
 * of its set to have all it has, and then gives its role back, so that the next master can begin at once.
 */
final class Shutdown implements AgentTask {
    private static final long CATCH_UP_MS = 1_000;
    private static final long RESIGN_MS = 2_000;
    private static final long LOOK_MS = 10;
    /** The number of its pause of writes; those of hand-overs are above 0. */
    private static final long PAUSE = -1;

    private final SharedState shared;
    private final LeaderSearch search;
    private final SyncStateSetKeeper keeper;
    private final RoleSwitch roles;
    private final Heartbeats heartbeats;
    private Phase phase = Phase.NONE;
    private long dueMs = Long.MAX_VALUE;
    private long lookedMs;
    private boolean logMayGrow;
    private int heldEpoch = SharedState.NO_EPOCH;

    private enum Phase {
        NONE,
        CATCHING_UP,
        RESIGNING,
        OVER
    }

    Shutdown(
            SharedState shared,
            LeaderSearch search,
            SyncStateSetKeeper keeper,
            RoleSwitch roles,
            Heartbeats heartbeats) {
        this.shared = shared;
        this.search = search;
        this.keeper = keeper;
        this.roles = roles;
        this.heartbeats = heartbeats;
    }

    void begin() {
        if (shared.stopping) {
            return;
        }
        boolean elected = shared.isRegistered() && roles.isElected();
        boolean wrote = shared.isMaster();
        heldEpoch = shared.view.masterEpoch();
        shared.stopping = true;
        // A write that is appended after the next master has stopped copying waits for it until its client gives up.
        logMayGrow = wrote && keeper.acking().size() > 1;
        if (logMayGrow) {
            shared.actions.add(new AgentAction.PauseWrites(PAUSE));
        }
        if (wrote) {
            roles.leaveRole("the agent stops");
        }
        if (!elected) {
            end();
            return;
        }
        phase = Phase.CATCHING_UP;
        lookedMs = shared.nowMs;
        dueMs = shared.nowMs + (wrote ? CATCH_UP_MS : 0);
    }

    @Override
    public long dueMs() {
        return phase == Phase.CATCHING_UP ? Math.min(dueMs, lookedMs + LOOK_MS) : dueMs;
    }

    /** No write that saw the permit can be appended any more. */
    void onPaused(long number) {
        if (number == PAUSE) {
            logMayGrow = false;
        }
    }

    /** To be called only with a report that was made after the broker was fenced. */
    void onReport() {
        lookedMs = shared.nowMs;
        if (phase == Phase.CATCHING_UP && !logMayGrow && keeper.somebodyElseHasAll()) {
            resign();
        }
    }

    @Override
    public void advance() {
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
            end();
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
