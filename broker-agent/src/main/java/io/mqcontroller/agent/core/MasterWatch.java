package io.mqcontroller.agent.core;

import io.mqcontroller.shared.net.PortState;
import org.jspecify.annotations.NullMarked;

/**
 * Detects that this slave's master is gone, by probing its port. The kernel of a paused or starved master still accepts a probe, so only a
 * lost machine or a partition leaves one unanswered. The slave probes on two occasions:
 *
 * <ul>
 *   <li><b>Its log stops growing.</b> Two unanswered probes in a row report the master as unreachable. The leader
 *       compares that with the other slaves' reports and with the master's heartbeats. An idle group is not probed.
 *   <li><b>It finds a new leader</b>, which has not heard the master yet and would have to give it some seconds. A refused connection
 *       reports the master as gone immediately, and an unreachable machine after half the heartbeat timeout.
 * </ul>
 *
 * <p>An unreachable machine counts only for a member of an all-ack SyncStateSet: its master can acknowledge nothing without either this
 * slave or the leader. The reports decide only who counts as alive. The leader waits for leases as always.
 */
@NullMarked
final class MasterWatch implements AgentTask {
    private static final long PERIOD_MS = 200;

    /** How long a new leader takes a master for alive that it does not hear. */
    private static final long LOOKS_ON_MS = 3_000;

    private static final long MIN_TIMEOUT_MS = 100;
    private static final long UNMEASURED_TIMEOUT_MS = 500;
    private static final long NOT_MEASURED = Long.MAX_VALUE;

    /** The fastest of several probes counts, because the first ones run cold code. */
    private static final int MEASUREMENTS = 3;

    /** Also keeps the first measurement out of a failover's pause. */
    private static final long MEASURE_EVERY_MS = 1_000;

    /**
     * A client closes its connection to a lost master only when a heartbeat on it times out, and sends none once it has the new route. Its
     * open pulls and sends would then wait for their own timeouts. With the recommended settings, that heartbeat has begun within this
     * time after the loss, even if a route refresh first waits for a lost name server.
     */
    private static final long OLD_ROUTE_MS = 1_500;

    private final SharedState shared;
    private final LeaderSearch search;
    private final Heartbeats heartbeats;

    /** For how long the log may stand still. It follows the gaps of the load, so that a group is probed needlessly about once in 5 s. */
    private final AdaptiveTimeout silence;

    /** What a probe may take beyond its round trips. It follows recent outages of the network. */
    private final AdaptiveTimeout slack;

    private long leaderFoundMs = SharedState.NEVER;
    private int watchedEpoch = SharedState.NO_EPOCH;
    private long logEnd;
    private long grownMs;

    /** When the log is checked next; {@link Long#MAX_VALUE} until it grows again. */
    private long checkDueMs = Long.MAX_VALUE;

    /** The log has stopped growing, and no probe has had an answer since. */
    private boolean silent;

    private long probes;
    private long answered;
    private long probedMs;
    private long probeDueMs = Long.MAX_VALUE;
    private long reachedMs;
    private int unreachableInARow;

    /** When the first of the unanswered probes began, which is after the loss. */
    private long unreachableSinceMs;

    private int measurements;
    private long roundTripMs = NOT_MEASURED;

    MasterWatch(SharedState shared, LeaderSearch search, Heartbeats heartbeats) {
        this.shared = shared;
        this.search = search;
        this.heartbeats = heartbeats;
        long timeoutMs = shared.settings.heartbeatTimeoutMs();
        long minMs = Math.max(MIN_TIMEOUT_MS, timeoutMs / 20);
        silence = new AdaptiveTimeout(minMs, timeoutMs, 5_000);
        slack = new AdaptiveTimeout(minMs, timeoutMs / 2, 60_000);
    }

    void onLeaderFound() {
        leaderFoundMs = shared.nowMs;
        probeDueMs = shared.nowMs;
        shared.masterGoneEpoch = SharedState.NO_EPOCH;
    }

    /** To be called before the view of this replica's election is taken in. */
    void onElected() {
        long leftMs = unreachableSinceMs + OLD_ROUTE_MS - shared.nowMs;
        if (unreachableInARow > 0 && leftMs > 0) {
            shared.actions.add(new AgentAction.DelayRoute(leftMs));
        }
    }

    private boolean follows() {
        return shared.state == AgentState.SLAVE
                && !shared.stopping
                && shared.roleEpoch == shared.view.masterEpoch()
                && shared.view.master() != shared.brokerId
                && shared.replica(shared.view.master()).isPresent();
    }

    private boolean isNeededByMaster() {
        return follows()
                && shared.report.wantedAckRule() == AckRule.ALL_IN_SYNC
                && shared.view.syncStateSet().members().contains(shared.brokerId);
    }

    private boolean hasNewLeader() {
        return search.isWithLeader() && shared.nowMs - LOOKS_ON_MS < leaderFoundMs;
    }

    /** What is known of one master says nothing about the next. */
    private void forgetEarlierMaster() {
        int epoch = follows() ? shared.roleEpoch : SharedState.NO_EPOCH;
        if (epoch != watchedEpoch) {
            watchedEpoch = epoch;
            logEnd = shared.report.maxOffset();
            checkDueMs = Long.MAX_VALUE;
            silent = false;
            answered = probes;
            probedMs = shared.nowMs;
            reachedMs = shared.nowMs;
            unreachableInARow = 0;
            measurements = 0;
            roundTripMs = NOT_MEASURED;
        }
    }

    /** Checks the log. Only a new report shows that it has not grown. */
    void onReport() {
        forgetEarlierMaster();
        long silenceMs = silence.ms(shared.nowMs);
        boolean grown = shared.report.maxOffset() > logEnd;
        logEnd = shared.report.maxOffset();
        if (!isNeededByMaster()) {
            checkDueMs = Long.MAX_VALUE;
        } else if (grown) {
            grownMs = shared.nowMs;
            onReached();
            checkDueMs = shared.nowMs + Math.max(MIN_TIMEOUT_MS, silenceMs / 2);
            if (measurements < MEASUREMENTS && shared.nowMs - probedMs >= MEASURE_EVERY_MS) {
                measurements++;
                probe();
            }
        } else if (shared.nowMs >= checkDueMs) {
            silent = shared.nowMs - grownMs >= silenceMs;
            checkDueMs = silent ? Long.MAX_VALUE : grownMs + silenceMs;
            probeDueMs = silent ? shared.nowMs : probeDueMs;
        }
    }

    private void onReached() {
        if (shared.unansweredProbes > 0) {
            slack.onFalseAlarm(shared.nowMs);
        }
        if (silent) {
            silence.onFalseAlarm(shared.nowMs);
        }
        silent = false;
        reachedMs = shared.nowMs;
        unreachableInARow = 0;
    }

    private long nextProbeMs() {
        boolean doubts = (silent || shared.unansweredProbes > 0) && isNeededByMaster();
        return doubts || (follows() && hasNewLeader()) ? probeDueMs : Long.MAX_VALUE;
    }

    @Override
    public long dueMs() {
        return Math.min(checkDueMs, nextProbeMs());
    }

    @Override
    public void advance() {
        forgetEarlierMaster();
        reportUnanswered();
        if (shared.nowMs >= nextProbeMs()) {
            probe();
        }
    }

    /** A port that has never answered may be behind a firewall, or farther away than the timeout. */
    private void reportUnanswered() {
        int unanswered = isNeededByMaster() && roundTripMs != NOT_MEASURED ? Math.min(2, unreachableInARow) : 0;
        if (unanswered != shared.unansweredProbes) {
            shared.unansweredProbes = unanswered;
            // The first of these heartbeats shows whether the leader was lost too.
            heartbeats.soon();
            if (shared.isMasterUnreachable()) {
                shared.actions.note(
                        AgentAction.Note.Kind.STATE,
                        "the master, replica " + shared.view.master() + ", is unreachable: two probes of "
                                + probeTimeoutMs() + " ms had no answer");
            }
        }
    }

    private long probeTimeoutMs() {
        return roundTripMs == NOT_MEASURED ? UNMEASURED_TIMEOUT_MS : slack.ms(shared.nowMs) + 2 * roundTripMs;
    }

    private void probe() {
        probedMs = shared.nowMs;
        probeDueMs = shared.nowMs + PERIOD_MS;
        String address = shared.replica(shared.view.master()).orElseThrow().address();
        shared.actions.add(new AgentAction.ProbePort(++probes, address, probeTimeoutMs()));
    }

    void onPortProbed(AgentEvent.PortProbed probed) {
        forgetEarlierMaster();
        if (probed.number() <= answered || !follows()) {
            return;
        }
        answered = probed.number();
        if (probed.state() != PortState.UNREACHABLE) {
            onReached();
        } else if (++unreachableInARow == 1) {
            unreachableSinceMs = probedMs;
            probeDueMs = Math.min(probeDueMs, probedMs + probeTimeoutMs());
        }
        if (probed.state() == PortState.OPEN && probed.number() == probes) {
            roundTripMs = Math.min(roundTripMs, shared.nowMs - probedMs);
        }
        boolean gone = hasNewLeader() && (probed.state() == PortState.REFUSED || isPartitioned());
        int goneEpoch = gone ? shared.roleEpoch : SharedState.NO_EPOCH;
        if (goneEpoch != shared.masterGoneEpoch) {
            shared.masterGoneEpoch = goneEpoch;
            heartbeats.soon();
        }
    }

    /** One failed probe may be one lost packet. One slave's word suffices for this report, so the master gets time to find the leader. */
    private boolean isPartitioned() {
        return unreachableInARow >= 2
                && shared.nowMs - Math.max(reachedMs, leaderFoundMs) >= shared.settings.heartbeatTimeoutMs() / 2
                && isNeededByMaster();
    }
}
