package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.HandOverOrder;
import io.mqcontroller.controller.api.LeaseAnswer;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.LossAccounting;
import io.mqcontroller.controller.history.ReplicaEvents;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.HeartbeatResult;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.Admissions;
import io.mqcontroller.controller.mastership.DamagedMasters;
import io.mqcontroller.controller.mastership.Elections;
import io.mqcontroller.controller.mastership.GroupAssessor;
import io.mqcontroller.controller.mastership.GroupMinimums;
import io.mqcontroller.controller.mastership.IdentityConflicts;
import io.mqcontroller.controller.mastership.IdentityConflicts.Claimant;
import io.mqcontroller.controller.mastership.LeaseGrants;
import io.mqcontroller.controller.mastership.LeaseSettings;
import io.mqcontroller.controller.mastership.LogComparisonOrders;
import io.mqcontroller.controller.mastership.Losses;
import io.mqcontroller.controller.mastership.MasterLeases;
import io.mqcontroller.controller.mastership.RecordCorrections;
import io.mqcontroller.controller.mastership.RoleViews;
import io.mqcontroller.controller.mastership.SlowMasters;
import io.mqcontroller.controller.mastership.SwitchOvers;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.replication.LossCodec;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Limits;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.shared.broker.PeerProfile;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Answers the heartbeats of agents, on the leader: with the group as it is, and for its master with a lease. A lease
 * counts from the moment in which the heartbeat was taken in, and is sent only after this member has proved that it
 * still leads. A lease that is never sent only delays an election.
 */
final class AgentHeartbeats {
    static final String RECONNECTED = "this agent has a newer connection; repeat the request there";

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final HeartbeatIntake intake;
    private final MasterLeases leases;
    private final Losses losses;
    private final Elections elections;
    private final LeaseGrants grants;
    private final ControllerObserver observer;
    private final AgentStatuses statuses;
    private final SwitchOvers switchOvers;
    private final GroupAssessor assessor;
    private final DamagedMasters damagedMasters;
    private final SlowMasters slowMasters;
    private final LogComparisonOrders logOrders;
    private final IdentityConflicts identities;
    private final Admissions admissions;
    private final RecordCorrections corrections;
    private final GroupMinimums minimums;
    private final ReplicaEvents events;

    AgentHeartbeats(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            HeartbeatIntake intake,
            Elections elections,
            MasterLeases leases,
            Losses losses,
            AgentStatuses statuses,
            SwitchOvers switchOvers,
            GroupAssessor assessor,
            DamagedMasters damagedMasters,
            LogComparisonOrders logOrders,
            IdentityConflicts identities,
            Admissions admissions,
            RecordCorrections corrections,
            GroupMinimums minimums,
            ReplicaEvents events,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.intake = intake;
        this.leases = leases;
        this.losses = losses;
        this.elections = elections;
        grants = new LeaseGrants(clock, log, elections, leases, observer);
        this.statuses = statuses;
        this.switchOvers = switchOvers;
        this.assessor = assessor;
        this.damagedMasters = damagedMasters;
        slowMasters = new SlowMasters(clock, assessor);
        this.logOrders = logOrders;
        this.identities = identities;
        this.admissions = admissions;
        this.corrections = corrections;
        this.minimums = minimums;
        this.events = events;
        this.observer = observer;
    }

    /** Takes the heartbeat in and answers it. */
    void answer(AgentHeartbeat heartbeat, Consumer<Reply<LeaseAnswer>> answer) {
        Optional<Reply.Refused<LeaseAnswer>> refused = takeIn(heartbeat);
        if (refused.isPresent()) {
            observer.onRefused("agentHeartbeat", refused.get().refusal());
            log.confirm(answer, refused.get());
            return;
        }
        corrections.check(heartbeat, log.group(heartbeat.group()).orElseThrow());
        BrokerGroup group = log.group(heartbeat.group()).orElseThrow();
        grants.noteResignation(heartbeat, group);
        if (heartbeat.status().hasTruncations()) {
            losses.reported(
                    group, heartbeat.id(), LossCodec.decode(heartbeat.status().getTruncations()));
        }
        if (!elections.isPaused(group)) {
            damagedMasters.look(heartbeat, group);
        }
        if (group.formerMembers().contains(heartbeat.id())) {
            elections.onFormerMemberHeard(assessor.assess(group), heartbeat.id());
        }
        Optional<LeaseSettings> granted =
                heartbeat.role() == AgentRole.MASTER ? grants.grant(heartbeat, group) : Optional.empty();
        if (granted.isPresent() && !heartbeat.known().writesBlocked()) {
            switchOvers.onPromoted(group, () -> assessor.assess(group).isMasterEstablished());
            int required = heartbeat.status().getDurability().getMinInSyncReplicas();
            if (group.syncStateSet().members().size() >= required) {
                elections.onWritable(group, clock.nowMs());
            }
        }
        int minimum = minimums.update(group);
        log.confirm(
                answer,
                new Reply.Done<>(new LeaseAnswer(
                        // The lease may have dropped former members.
                        RoleViews.of(log.group(group.key()).orElseThrow(), liveness),
                        granted.map(LeaseSettings::leaseMs).orElse(0L),
                        granted.isPresent() ? heartbeat.ackRule() : grants.ruleCountedOn(group, heartbeat.id()),
                        switchOvers.orderFor(heartbeat).or(() -> successorFor(heartbeat, group)),
                        logOrders.orderFor(heartbeat),
                        LossAccounting.misjudgedTails(group.losses(), heartbeat.id()),
                        minimum,
                        newerSettings(heartbeat))));
    }

    /** An agent of 0.7.0 would get them again with each heartbeat. */
    private Optional<CentralSettings> newerSettings(AgentHeartbeat heartbeat) {
        AgentStatus status = heartbeat.status();
        return status.hasSettings()
                ? log.speculative().settings().newerThan(status.getSettings().getRevision(), heartbeat.group())
                : Optional.empty();
    }

    /** Only the leader knows the drains, the fitness and the priorities of a stopping master's slaves. */
    private Optional<HandOverOrder> successorFor(AgentHeartbeat heartbeat, BrokerGroup group) {
        if (!heartbeat.handOver().seeksSuccessor() || !group.isMaster(heartbeat.id())) {
            return Optional.empty();
        }
        return assessor.assess(group).successors(GroupAssessment.Options.DEFAULT).stream()
                .findFirst()
                .map(HandOverOrder::forStop);
    }

    /** Takes the heartbeat in without an answer. Returns the refusal if it does not count. */
    Optional<Reply.Refused<LeaseAnswer>> takeIn(AgentHeartbeat heartbeat) {
        Optional<BrokerGroup> group = log.group(heartbeat.group());
        if (group.isEmpty()) {
            return refused(
                    Refusal.UNKNOWN_GROUP,
                    "group " + heartbeat.group() + " is not known; its brokers must register first");
        }
        // The recorded key: that of the heartbeat is a copy, which would stay in each table that it gets into.
        GroupKey key = group.get().key();
        if (!group.get().has(heartbeat.id())) {
            return refused(
                    Refusal.UNKNOWN_REPLICA,
                    "replica " + heartbeat.id() + " of " + key + " is not known; it must register first");
        }
        if (heartbeat.address().isBlank()
                || heartbeat.address().length() > Limits.MAX_TEXT_LENGTH
                || heartbeat.haAddress().length() > Limits.MAX_TEXT_LENGTH) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "an address must have 1 to " + Limits.MAX_TEXT_LENGTH
                            + " characters; only the replication address may be empty");
        }
        Optional<String> notAdmitted = admissions.checkHeartbeat(
                key, heartbeat.id(), heartbeat.address(), heartbeat.connection().origin());
        if (notAdmitted.isPresent()) {
            return refused(Refusal.HOST_NOT_ADMITTED, notAdmitted.get());
        }
        ReplicaKey replica = new ReplicaKey(key, heartbeat.id());
        if (liveness.hasReconnected(
                replica, heartbeat.address(), heartbeat.connection().value())) {
            return refused(Refusal.OVERLOADED, RECONNECTED);
        }
        Optional<Reply.Refused<LeaseAnswer>> foreign = identities.check(heartbeat, group.get());
        if (foreign.isPresent()) {
            return foreign;
        }
        HeartbeatResult result =
                intake.hear(reportOf(heartbeat, group.get()), log.leader().orElseThrow());
        if (result == HeartbeatResult.ID_TAKEN) {
            return Optional.of(identities.taken(new Claimant(replica, heartbeat.address())));
        }
        if (result == HeartbeatResult.TABLE_FULL) {
            return refused(Refusal.OVERLOADED, "the controller is already tracking the maximum number of replicas");
        }
        leases.onRegisteredFor(key, heartbeat.id(), heartbeat.registeredMs());
        noteMissedMaster(heartbeat, group.get());
        noteDeletions(heartbeat, group.get());
        liveness.setAgentConnection(replica, heartbeat.connection().value());
        liveness.setZone(replica, heartbeat.status().getZone());
        liveness.setProfile(replica, profileIn(heartbeat.status()));
        elections.causes().failedSends().onFailed(key, statuses.newlyFailedSends(replica, heartbeat), clock.nowMs());
        observer.onAgentHeartbeat(statuses.take(replica, heartbeat));
        statuses.takeClock(group.get(), heartbeat, clock);
        liveness.setUnready(replica, statuses.isUnready(group.get(), heartbeat.id()));
        return Optional.empty();
    }

    /**
     * One slave's report that its master is gone counts only if the master was not heard yet: else its own heartbeats and
     * connections tell. Reports of an unreachable master count when they agree.
     */
    private void noteMissedMaster(AgentHeartbeat heartbeat, BrokerGroup group) {
        boolean follows = heartbeat.role() == AgentRole.SLAVE
                && heartbeat.roleEpoch() == group.masterEpoch()
                && !group.isMaster(heartbeat.id());
        if (heartbeat.masterGone() && follows && group.master().isPresent()) {
            liveness.missed(new ReplicaKey(group.key(), group.master().get()), clock.nowMs());
        }
        liveness.setMasterUnreachable(group, heartbeat.id(), heartbeat.masterUnreachable() && follows, clock.nowMs());
    }

    private void noteDeletions(AgentHeartbeat heartbeat, BrokerGroup group) {
        String deleted = heartbeat.status().getHealth().getDropped().getUnconsumed();
        if (!deleted.isEmpty() && group.isMaster(heartbeat.id())) {
            events.onDeleted(group, heartbeat.id(), deleted);
        }
    }

    /** An agent that has just started has not sampled its health yet. */
    private static PeerProfile profileIn(AgentStatus status) {
        return new PeerProfile(
                status.hasHealth()
                        ? Optional.of(ReplicationTlsMode.announced(
                                status.getHealth().getReplicationTls().getMode()))
                        : Optional.empty(),
                status.getPeerTokenDigest());
    }

    private static Optional<Reply.Refused<LeaseAnswer>> refused(Refusal refusal, String message) {
        return Optional.of(new Reply.Refused<>(refusal, message));
    }

    private HeartbeatReport reportOf(AgentHeartbeat heartbeat, BrokerGroup group) {
        return new HeartbeatReport(
                group.key(),
                heartbeat.id(),
                heartbeat.address(),
                Math.max(heartbeat.lastEpoch(), -1),
                heartbeat.maxOffset(),
                heartbeat.confirmOffset(),
                heartbeat.timeoutMs(),
                heartbeat.priority(),
                heartbeat.connection().value(),
                clock.nowMs(),
                fitnessOf(heartbeat, group),
                heartbeat.haAddress(),
                heartbeat.knownMasterEpoch(),
                "",
                heartbeat.candidacy(),
                heartbeat.connection().origin());
    }

    private Fitness fitnessOf(AgentHeartbeat heartbeat, BrokerGroup group) {
        if (heartbeat.learner()) {
            return Fitness.LEARNER;
        }
        // A master that hands over stays eligible, in case that its heir can't be elected: other replicas may lack
        // messages.
        if (heartbeat.resigns() && heartbeat.handOver().to().isEmpty()) {
            return Fitness.RESIGNED;
        }
        return heartbeat.unfit().isEmpty() && !slowMasters.replaces(heartbeat, group) ? Fitness.FIT : Fitness.UNFIT;
    }
}
