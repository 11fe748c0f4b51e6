package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.ControllerRequest.Heartbeat;
import io.mqcontroller.agent.core.ControllerRequest.HeartbeatStatus;
import io.mqcontroller.agent.core.ControllerRequest.Role;
import io.mqcontroller.agent.core.ControllerRequest.SlaveStatus;
import java.util.List;
import java.util.Optional;

/**
 * Sends heartbeats to the leader: they keep the replica alive, renew the lease, and agree on the rule for acknowledging
 * writes.
 */
final class Heartbeats implements AgentTask {
    /** Enough for a line that takes seconds, and below the number of requests that a connection queues. */
    private static final int MAX_WAITING = 16;

    /** Every slave is unfit for a moment after a role change. */
    private static final long UNFIT_WARNING_MS = 5_000;

    private final SharedState shared;
    private final LeaderSearch search;
    private final Requests requests;
    private final SyncStateSetKeeper keeper;
    private final ControllerLease lease;
    private final WriteFencing permit;
    private final PeerConfirmation peers;
    private final RoleSwitch roles;
    private final Promises promises;
    private long dueMs = SharedState.NEVER;
    private long lastStrong;
    private long firstResigned = Long.MAX_VALUE;
    private boolean blockedSaid;
    private boolean offerSaid;
    private Optional<Unfitness> unfitSaid = Optional.empty();
    private long warnOfUnfitAtMs = Long.MAX_VALUE;

    Heartbeats(
            SharedState shared,
            LeaderSearch search,
            Requests requests,
            SyncStateSetKeeper keeper,
            ControllerLease lease,
            WriteFencing permit,
            PeerConfirmation peers,
            RoleSwitch roles,
            Promises promises) {
        this.shared = shared;
        this.search = search;
        this.requests = requests;
        this.keeper = keeper;
        this.lease = lease;
        this.permit = permit;
        this.peers = peers;
        this.roles = roles;
        this.promises = promises;
    }

    /** Sends the next heartbeat at once: the leader should know what is new here. */
    void soon() {
        dueMs = SharedState.NEVER;
    }

    /** The broker begins each epoch as master with the stronger rule. */
    void onNewMasterEpoch() {
        shared.ruleInForce = AckRule.ALL_IN_SYNC;
        soon();
    }

    /** Whether the leader, which has answered this heartbeat, knows that the role is given back. */
    boolean hasResigned(long answered) {
        return answered >= firstResigned;
    }

    @Override
    public long dueMs() {
        return shared.isRegistered() && (search.isWithLeader() || keepsAliveInSilence()) ? dueMs : Long.MAX_VALUE;
    }

    /** A master that has lost its permit must count as dead, so that a replica that reaches the leader takes over. */
    private boolean keepsAliveInSilence() {
        return search.hasSilentLeader() && (!shared.isMaster() || permit.allowedUntilMs() > shared.nowMs);
    }

    /**
     * Puts a changed acknowledgement rule in force: a stronger one before the leader is told, a weaker one only when
     * the leader has agreed.
     */
    void onReport() {
        if (shared.report.wantedAckRule() == AckRule.ALL_IN_SYNC && shared.ruleInForce == AckRule.WEAKER) {
            shared.ruleInForce = AckRule.ALL_IN_SYNC;
            shared.actions.add(new AgentAction.UseAckRule(shared.ruleInForce));
            soon();
        }
    }

    private Optional<Unfitness> unfit() {
        return roles.unfit().or(promises::unfit);
    }

    /** A switchover or an election may be waiting for these changes, so they do not wait for the next heartbeat. */
    private void noteChanges() {
        // Only the end of a block is urgent: until the leader knows of it, it shows the group as not writable.
        if (blockedSaid && !permit.blocksMaster()) {
            soon();
        }
        blockedSaid = permit.blocksMaster();
        if (offerSaid && keeper.withholds() && keeper.offerWithLease().isEmpty()) {
            offerSaid = false;
            soon();
        }
        if (!unfit().equals(unfitSaid)) {
            if (unfitSaid.isEmpty()) {
                warnOfUnfitAtMs = shared.nowMs + UNFIT_WARNING_MS;
            }
            unfitSaid = unfit();
            shared.actions.note(
                    AgentAction.Note.Kind.STATE,
                    unfitSaid.map(why -> "not fit to be master: " + why.text()).orElse("fit to be master again"));
            soon();
        }
        if (!unfitSaid.isEmpty() && shared.nowMs >= warnOfUnfitAtMs) {
            warnOfUnfitAtMs = Long.MAX_VALUE;
            shared.actions.note(
                    AgentAction.Note.Kind.PROBLEM, "still not fit to be master: " + Unfitness.textOf(unfitSaid));
        }
    }

    @Override
    public void advance() {
        if (shared.isRegistered()) {
            noteChanges();
        }
        if (shared.nowMs < dueMs()) {
            return;
        }
        dueMs = shared.nowMs + shared.settings.heartbeatIntervalMs();
        if (requests.waiting() < MAX_WAITING) {
            send();
        }
    }

    /**
     * The newest epoch of the log, as heartbeats tell it. A log from before there were controllers is told with the
     * epoch before theirs. A replica that tells no epoch at all is one that does not compare its old log with the
     * master's, and the controllers keep it out of the SyncStateSet.
     */
    private int epochOfLog() {
        boolean isOld = shared.report.lastEpoch() < 0 && shared.report.maxOffset() > 0;
        return isOld ? EpochHistory.BEFORE_CONTROLLERS : shared.report.lastEpoch();
    }

    private void send() {
        BrokerReport report = shared.report;
        AgentSettings settings = shared.settings;
        boolean resigns = shared.resigns();
        Role role = shared.isMaster() ? Role.MASTER : shared.state == AgentState.SLAVE ? Role.SLAVE : Role.FENCED;
        Heartbeat heartbeat = new Heartbeat(
                shared.brokerId,
                settings.address(),
                settings.haAddress(),
                epochOfLog(),
                shared.knownMasterEpoch,
                report.maxOffset(),
                report.confirmOffset(),
                settings.heartbeatTimeoutMs(),
                settings.get(AgentKeys.PRIORITY),
                role,
                resigns ? shared.resignedEpoch : shared.roleEpoch,
                report.wantedAckRule(),
                settings.get(AgentKeys.LEARNER),
                resigns || roles.declinesElections(),
                unfit(),
                status(),
                handOver(resigns),
                shared.nowMs - shared.registeredAtMs,
                shared.isMasterGone(),
                shared.isMasterUnreachable(),
                shared.view,
                permit.blocksMaster(),
                keeper.offerWithLease());
        offerSaid = heartbeat.electable().isPresent();
        Requests.Sent sent = search.isWithLeader() ? requests.ask(heartbeat) : requests.askSilentLeader(heartbeat);
        if (report.wantedAckRule() == AckRule.ALL_IN_SYNC) {
            lastStrong = sent.number();
        }
        if (resigns) {
            firstResigned = Math.min(firstResigned, sent.number());
        }
    }

    /** The report on a hand-over. It names the successor only together with the resignation. */
    private HandOverReport handOver(boolean resigns) {
        HandOverReport known = shared.handOver;
        boolean named = resigns && shared.heirEpoch == shared.resignedEpoch;
        return named
                ? known
                : new HandOverReport(known.order(), 0, known.failed(), shared.stopRequested && shared.isMaster(), 0, 0);
    }

    private HeartbeatStatus status() {
        long leaseMs = Math.max(0, lease.untilMs() == WriteFencing.FENCED ? 0 : lease.untilMs() - shared.nowMs);
        List<SlaveStatus> slaves = shared.isMaster()
                ? shared.report.slaves().stream().map(this::status).toList()
                : List.of();
        return new HeartbeatStatus(leaseMs, permit.fencings(), slaves);
    }

    private SlaveStatus status(SlaveProgress slave) {
        long lagBytes = Math.max(0, shared.report.maxOffset() - Math.max(0, slave.ackOffset()));
        return new SlaveStatus(
                slave.brokerId(),
                lagBytes,
                keeper.behindMs(slave.brokerId()),
                slave.connected(),
                slave.messagesBehind());
    }

    /** Takes in what the answer to a heartbeat grants. The view in it has been taken in before. */
    void onAnswer(Requests.Sent sent, Heartbeat heartbeat, ControllerAnswer.Heartbeat answer) {
        boolean ofThisRole =
                shared.isMaster() && heartbeat.role() == Role.MASTER && heartbeat.roleEpoch() == shared.roleEpoch;
        if (!ofThisRole) {
            return;
        }
        if (answer.leaseMs() > 0) {
            lease.onGranted(sent.sentMs(), answer.leaseMs());
            keeper.onLease(heartbeat, answer);
        }
        boolean agreed = heartbeat.ackRule() == AckRule.WEAKER && answer.ackRule() == AckRule.WEAKER;
        if (shared.ruleInForce == AckRule.ALL_IN_SYNC
                && shared.report.wantedAckRule() == AckRule.WEAKER
                && SafetyRules.mayWeaken(agreed, sent.number(), lastStrong)) {
            shared.ruleInForce = AckRule.WEAKER;
            peers.onWeakerRule();
            shared.actions.add(new AgentAction.UseAckRule(shared.ruleInForce));
        }
    }
}
