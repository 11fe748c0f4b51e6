package io.mqcontroller.agent.core;

/**
 * Detects that the master that this slave follows is gone. A new leader of the controllers has not heard that master
 * yet, and would have to give it some seconds to show up; so a slave that has just found the leader probes the master's
 * port. A refused connection counts immediately.
 *
 * <p>An unreachable machine counts after half the heartbeat timeout, and only for a member of an all-ack SyncStateSet: its master can
 * acknowledge nothing without either this slave or the leader. A master that is merely slow to find the leader is not affected, because
 * its kernel accepts the probes.
 */
final class MasterWatch implements AgentTask {
    private static final long PERIOD_MS = 200;

    /** How long a new leader takes a master for alive that it does not hear. */
    private static final long LOOKS_ON_MS = 3_000;

    private final SharedState shared;
    private final LeaderSearch search;
    private final Heartbeats heartbeats;
    private long leaderFoundMs = SharedState.NEVER;
    private long dueMs = Long.MAX_VALUE;
    private long probes;
    private long answered;
    private long reachedMs;
    private int unreachableInARow;
    private int askedUnder = SharedState.NO_EPOCH;

    MasterWatch(SharedState shared, LeaderSearch search, Heartbeats heartbeats) {
        this.shared = shared;
        this.search = search;
        this.heartbeats = heartbeats;
    }

    void onLeaderFound() {
        leaderFoundMs = shared.nowMs;
        restartSilence();
        dueMs = shared.nowMs;
        shared.masterGoneEpoch = SharedState.NO_EPOCH;
    }

    private void restartSilence() {
        reachedMs = shared.nowMs;
        unreachableInARow = 0;
    }

    /** One failed probe may be one lost packet. */
    private boolean isPartitioned() {
        return unreachableInARow >= 2
                && shared.nowMs - reachedMs >= shared.settings.heartbeatTimeoutMs() / 2
                && shared.report.wantedAckRule() == AckRule.ALL_IN_SYNC
                && shared.view.syncStateSet().members().contains(shared.brokerId);
    }

    private boolean follows() {
        return shared.state == AgentState.SLAVE
                && !shared.stopping
                && shared.roleEpoch == shared.view.masterEpoch()
                && shared.view.master() != shared.brokerId
                && shared.replica(shared.view.master()).isPresent();
    }

    private boolean looks() {
        return follows() && search.isWithLeader() && shared.nowMs - LOOKS_ON_MS < leaderFoundMs;
    }

    @Override
    public long dueMs() {
        return looks() ? dueMs : Long.MAX_VALUE;
    }

    @Override
    public void advance() {
        if (shared.nowMs < dueMs()) {
            return;
        }
        dueMs = shared.nowMs + PERIOD_MS;
        if (askedUnder != shared.roleEpoch) {
            restartSilence();
        }
        askedUnder = shared.roleEpoch;
        String address = shared.replica(shared.view.master()).orElseThrow().address();
        shared.actions.add(new AgentAction.ProbePort(++probes, address));
    }

    /** An answer under an older epoch is about another master. */
    void onPortProbed(AgentEvent.PortProbed probed) {
        if (probed.number() <= answered || !follows() || askedUnder != shared.roleEpoch) {
            return;
        }
        answered = probed.number();
        if (probed.state() == PortState.UNREACHABLE) {
            unreachableInARow++;
        } else {
            restartSilence();
        }
        int goneEpoch =
                probed.state() == PortState.REFUSED || isPartitioned() ? shared.roleEpoch : SharedState.NO_EPOCH;
        if (goneEpoch != shared.masterGoneEpoch) {
            shared.masterGoneEpoch = goneEpoch;
            heartbeats.soon();
        }
    }
}
