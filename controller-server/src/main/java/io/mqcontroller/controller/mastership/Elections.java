package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.decide.Candidates;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.ElectMaster;
import io.mqcontroller.controller.decide.ElectMaster.Election;
import io.mqcontroller.controller.decide.ElectionPolicy;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.OpenPromotion;
import io.mqcontroller.controller.decide.SameMasterPolicy;
import io.mqcontroller.controller.history.ElectionCauses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.Flapping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects a master for each group that needs one. Level-triggered: "the recorded master is dead, and a replica is eligible" is
 * looked at after every event that may have made it true, and again until it is solved; nothing depends on one message arriving.
 */
public final class Elections implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(Elections.class);

    /** A new leader looks at all groups, which must not keep it from hearing their heartbeats. */
    private static final int MOST_GROUPS_A_TURN = 2_000;

    /** How often a late master is checked for signs of its death during a backoff. */
    private static final long BACKOFF_CHECK_MS = 50;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final MasterLeases leases;
    private final LogMarks marks;
    private final Losses losses;
    private final FlappingBrake brake;
    private final ControllerObserver observer;
    private final UnknownReplicas unknownReplicas;
    private final FirstElections firstElections;
    private final FailedElections failedElections;
    private final Map<GroupKey, GroupSoftState> softStates = new HashMap<>();

    /** Groups that may need an election. */
    private final Set<GroupKey> dirty = new LinkedHashSet<>();

    private boolean someAreLeft;

    private final Timers timers = new Timers();
    private final ElectionCauses causes;
    private ElectionPolicy policy;

    public Elections(
            ControllerSettings settings,
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            MasterLeases leases,
            LogMarks marks,
            Losses losses,
            FlappingBrake brake,
            ElectionCauses causes,
            ElectionPolicy policy,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.leases = leases;
        this.marks = marks;
        this.losses = losses;
        this.brake = brake;
        this.causes = causes;
        this.policy = policy;
        this.observer = observer;
        unknownReplicas = new UnknownReplicas(clock, log, liveness, observer);
        firstElections = new FirstElections(settings, clock, liveness, unknownReplicas, timers);
        failedElections = new FailedElections(observer);
    }

    /** What the leader remembers of the group besides the replicated state. */
    public GroupSoftState softState(GroupKey group) {
        return softStates.computeIfAbsent(group, key -> new GroupSoftState());
    }

    /** Marks the group to be checked in this turn: an event may have made an election necessary. */
    public void mayBeNeeded(GroupKey group) {
        dirty.add(group);
    }

    /** Marks all groups to be checked in this turn. */
    public void mayBeNeededAnywhere() {
        log.speculative().groups().forEach((key, group) -> dirty.add(key));
    }

    /** The policy that chooses masters. */
    public ElectionPolicy policy() {
        return policy;
    }

    /** Replaces the policy that chooses masters. */
    public void changePolicy(ElectionPolicy newPolicy) {
        policy = newPolicy;
        mayBeNeededAnywhere();
    }

    /** The causes of elections that are not committed yet. */
    public ElectionCauses causes() {
        return causes;
    }

    @Override
    public String name() {
        return "elections";
    }

    @Override
    public void onLeading(long term) {
        onFollowing();
        mayBeNeededAnywhere();
    }

    @Override
    public void onFollowing() {
        for (GroupSoftState state : softStates.values()) {
            state.waiting.forEach(request -> request.giveUp().run());
        }
        softStates.clear();
        causes.clear();
        dirty.clear();
        timers.clear();
    }

    @Override
    public long dueMs() {
        return someAreLeft ? clock.nowMs() : timers.nextDueMs();
    }

    /** The recorded master has restarted, so it is ranked anew. */
    public void onMasterRestarted(BrokerGroup group, BrokerId id, String address, ConnectionId connection) {
        liveness.restart(new ReplicaKey(group.key(), id), address, connection.value(), clock.nowMs());
        softState(group.key()).restarted(group, id);
        LOG.atInfo()
                .addKeyValue("group", group.key())
                .addKeyValue("broker", id)
                .addKeyValue("address", address)
                .addKeyValue("masterEpoch", group.masterEpoch())
                .log("event=master_restarted");
    }

    /** Looks at the groups that may need an election; at the rest of very many in the next turns. */
    @Override
    public void advance() {
        timers.fire(clock.nowMs(), dirty::add);
        List<GroupKey> due = dirty.isEmpty()
                ? List.of()
                : dirty.stream().limit(MOST_GROUPS_A_TURN).toList();
        due.forEach(dirty::remove);
        someAreLeft = !dirty.isEmpty();
        for (GroupKey key : due) {
            try {
                log.group(key).ifPresent(this::reconcile);
            } catch (RuntimeException e) {
                LOG.atError().addKeyValue("group", key).setCause(e).log("event=election_failed");
                observer.onTaskFailed("election", e);
            }
        }
    }

    private void reconcile(BrokerGroup group) {
        GroupSoftState state = softState(group.key());
        state.mayStay();
        if (group.everElected()) {
            decide(group).ifPresent(decision -> carryOut(group, decision));
            long waitMs = new Candidates(group, viewOf(group)).waitLeftMs();
            if (waitMs > 0) {
                lookAgainAt(clock.nowMs() + waitMs, group);
            }
        } else if (firstElections.isDue(group, state)) {
            BrokerGroup whole = unknownReplicas.adoptHeard(group);
            carryOut(whole, ElectMaster.first(whole, viewOf(whole), policy));
        }
        List<GroupSoftState.WaitingRequest> waiting = List.copyOf(state.waiting);
        state.waiting.clear();
        waiting.forEach(request -> request.attempt().run());
    }

    /** The election that a group that had a master needs now; empty while {@link #whyUndecided} has a reason. */
    Optional<Decision<Election>> decide(BrokerGroup group) {
        LivenessView live = viewOf(group);
        Optional<Decision<Election>> decision = foresee(group, live);
        if (decision.isPresent()) {
            if (!live.isMasterAlive(group)) {
                softState(group.key()).giveUpRestart();
            }
        } else if (isPaused(group)) {
            causes.needed(group, live, clock.nowMs());
        } else if (backoffLeftMs(group) > 0) {
            causes.needed(group, live, clock.nowMs());
            // On a grid, so that the timers of several checks become one.
            lookAgainAt((Math.floorDiv(clock.nowMs(), BACKOFF_CHECK_MS) + 1) * BACKOFF_CHECK_MS, group);
        }
        return decision;
    }

    private Optional<Decision<Election>> foresee(BrokerGroup group, LivenessView live) {
        GroupSoftState state = softState(group.key());
        if (state.isDisputed(group) || awaitsFirstWitness(group, live)) {
            return Optional.empty();
        }
        boolean paused = isPaused(group);
        // The mark tells of a restart that an earlier leader has seen.
        if (state.awaitsRanking(group)
                || group.masterReplica()
                        .filter(master -> master.mark().hasRestarted())
                        .isPresent()) {
            ReplicaKey master = new ReplicaKey(group.key(), group.master().orElseThrow());
            if (live.isAlive(master.id())) {
                return Optional.of(ElectMaster.afterRestart(group, live, paused ? new SameMasterPolicy() : policy));
            }
            if (liveness.isRestarting(master)) {
                return Optional.empty();
            }
            if (paused) {
                return whilePaused(group, live);
            }
        } else if (!paused && backoffLeftMs(group) > 0) {
            return Optional.empty();
        }
        if (paused && state.heirOf(group).isEmpty()) {
            return whilePaused(group, live);
        }
        return Optional.of(state.heirOf(group)
                .map(heir -> ElectMaster.handedOver(group, live, policy, heir))
                .or(() -> state.successorOf(group).map(id -> ElectMaster.afterStop(group, live, policy, id)))
                .orElseGet(() ->
                        ElectMaster.givingWay(group, live, policy, state.stranded.overdue(group, clock.nowMs()))));
    }

    private static Optional<Decision<Election>> whilePaused(BrokerGroup group, LivenessView live) {
        if (group.master().filter(id -> live.of(id).mayBeMaster()).isPresent()) {
            return Optional.of(Decision.noChange(new Election(group, false)));
        }
        ElectionPolicy same = new SameMasterPolicy();
        return same.choose(group, live, ElectionPolicy.Ballot.OPEN)
                .map(choice -> ElectMaster.byNeed(group, live, same));
    }

    /**
     * Decides an operator's election without carrying it out, so that a dry run gets the same answer.
     *
     * @param target empty: the best candidate, if the group needs a master
     */
    public Decision<Election> requested(BrokerGroup group, Optional<BrokerId> target, boolean mayLose) {
        Optional<Decision<Election>> decision;
        if (target.isPresent()) {
            // A SyncStateSet that agents contradict does not prove that its members have every message.
            decision = !mayLose && softState(group.key()).isDisputed(group)
                    ? Optional.empty()
                    : Optional.of(ElectMaster.ordered(group, viewOf(group), policy, target.get(), mayLose));
        } else if (group.everElected()) {
            decision = foresee(group, viewOf(group));
        } else {
            String why = whyFirstElectionWaits(group);
            return Decision.refused(
                    Refusal.NO_ELIGIBLE_REPLICA,
                    why.isEmpty()
                            ? group.key()
                                    + " has never had a master; a registered replica must request its first election"
                            : why);
        }
        return decision.orElseGet(() -> Decision.refused(Refusal.NO_ELIGIBLE_REPLICA, whyUndecided(group)));
    }

    /** Notes with the heartbeat of a former member whether only its election can end the outage. */
    public void onFormerMemberHeard(GroupAssessment assessment, BrokerId id) {
        BrokerGroup group = assessment.group();
        StrandedMembers stranded = softState(group.key()).stranded;
        stranded.observe(assessment, id, clock.nowMs());
        if (!stranded.overdue(group, clock.nowMs()).isEmpty()) {
            mayBeNeeded(group.key());
        }
    }

    public boolean isPaused(BrokerGroup group) {
        return log.speculative().pauseOf(group).isPresent();
    }

    /** A master that has restarted or returned its lease accepts no more writes, so it is never waited for. */
    private long backoffLeftMs(BrokerGroup group) {
        long backoffMs = brake.of(group.key()).getBackoffMs();
        if (backoffMs == 0
                || group.masterReplica()
                        .map(master -> master.mark().hasRestarted())
                        .orElse(true)
                || leases.table().isGivenBack(group)) {
            return 0;
        }
        OptionalLong sinceMs =
                liveness.lateSinceMs(new ReplicaKey(group.key(), group.master().orElseThrow()));
        return sinceMs.isPresent() ? Math.max(0, sinceMs.getAsLong() + backoffMs - clock.nowMs()) : 0;
    }

    /** Explains the pause or the backoff that keeps a master from being replaced, if there is one. */
    public Explanation whyHeldBack(BrokerGroup group) {
        if (group.everElected() && isPaused(group)) {
            return Explanation.of(
                    Explanation.Why.ELECTIONS_PAUSED,
                    "automatic elections of " + group.key() + " are paused; run mqctl resume, or mqctl group elect "
                            + group.key() + " --to ID");
        }
        long leftMs = backoffLeftMs(group);
        return leftMs == 0
                ? Explanation.NONE
                : Explanation.of(
                        Explanation.Why.FLAPPING_BACKOFF,
                        group.key() + " has changed its master repeatedly, so the election waits " + leftMs
                                + " ms more for the late master",
                        "ms",
                        leftMs);
    }

    public Flapping flappingOf(GroupKey group) {
        return brake.of(group);
    }

    /** The master has reported that it accepts writes. Its first such report ends the pause in writes of its election. */
    public void onWritable(BrokerGroup group, long atMs) {
        GroupSoftState state = softState(group.key());
        if (state.writableEpoch != group.masterEpoch() && state.writableAtMs != GroupSoftState.NEVER) {
            causes.writesResumed(group, Math.max(0, atMs - state.writableAtMs));
        }
        state.writableEpoch = group.masterEpoch();
        state.writableAtMs = atMs;
    }

    /** The master accepted writes until this time. Its heartbeats alone would date that up to one interval too early. */
    void onWritesEnded(BrokerGroup group, long atMs) {
        GroupSoftState state = softState(group.key());
        if (state.writableEpoch == group.masterEpoch()) {
            state.writableAtMs = atMs;
        }
    }

    /** The master's companion has reported that it exited or began to hang at this time. */
    void onMasterDown(BrokerGroup group, long atMs) {
        LivenessView live = viewOf(group);
        long heardAtMs = clock.nowMs() - live.of(group.master().orElseThrow()).silentMs();
        // If its last heartbeat said that it accepts no writes, the pause began before the failure.
        if (softState(group.key()).writableAtMs >= heardAtMs) {
            onWritesEnded(group, atMs);
        }
        causes.masterFailed(group, atMs, clock.nowMs());
    }

    /** Why {@link #decide} has returned nothing, in words for an operator. */
    String whyUndecided(BrokerGroup group) {
        if (softState(group.key()).isDisputed(group)) {
            return "agents contradict the record of " + group.key() + "; the election waits for its correction";
        }
        if (awaitsFirstWitness(group, viewOf(group))) {
            return "the leader has not received a heartbeat from " + group.key()
                    + " yet; the election waits for the first one";
        }
        Explanation heldBack = whyHeldBack(group);
        if (!heldBack.isEmpty()) {
            return heldBack.text();
        }
        return "the master " + group.master().orElseThrow() + " of " + group.key()
                + " is restarting; the election waits for its first heartbeat";
    }

    /** Whether an agent is presumed alive, but no heartbeat has checked the record yet: this store may have been rolled back. */
    private static boolean awaitsFirstWitness(BrokerGroup group, LivenessView live) {
        return !live.isMasterAlive(group)
                && live.reports().values().stream().allMatch(report -> report.silentMs() < 0)
                && group.replicas().values().stream()
                        .anyMatch(replica -> replica.agent() && live.isAlive(replica.id()));
    }

    /** Whether the group needs another master than the recorded one, now or when its lease has run out. */
    public boolean wouldReplaceMaster(BrokerGroup group) {
        return !isPaused(group)
                && ElectMaster.byNeed(group, viewOf(group), policy) instanceof Decision.Accepted<Election> accepted
                && !accepted.records().isEmpty();
    }

    private void carryOut(BrokerGroup group, Decision<Election> decision) {
        if (decision instanceof Decision.Accepted<Election> accepted) {
            noteCause(group, accepted);
            if (!accepted.records().isEmpty() && !waitsForLease(group, accepted)) {
                record(group, accepted, log::append);
                noteResult(accepted.result().group());
            }
        } else {
            noteFailure(group);
        }
    }

    /** Has the records of this election appended to the log, and notes what led to it. */
    void record(BrokerGroup group, Decision.Accepted<Election> election, Consumer<List<MetadataRecord>> append) {
        GroupSoftState state = softState(group.key());
        Event note = causes.decided(
                group,
                viewOf(group),
                (MetadataRecord.MasterChanged) election.records().getFirst(),
                state.heirOf(group),
                state.successorOf(group));
        List<MetadataRecord> records = recordsOf(group, election);
        append.accept(records);
        log.explain(records, note);
    }

    /** All that must be recorded with this election, which comes first. */
    private List<MetadataRecord> recordsOf(BrokerGroup group, Decision.Accepted<Election> election) {
        MetadataRecord.MasterChanged change =
                (MetadataRecord.MasterChanged) election.records().get(0);

        List<MetadataRecord> records = new ArrayList<>(marks.withElection(group, election.records()));
        // A master that asks for an election is ranked like a restarted one, but only a new process registers.
        if (change.reason() == ElectionReason.MASTER_RESTARTED
                && !group.masterReplica().orElseThrow().mark().hasRestarted()) {
            records.add(
                    1, new MetadataRecord.CauseNoted(group.key(), MetadataRecord.CauseNoted.Cause.MASTER_LOST_ROLE));
        }
        if (change.master().isEmpty() && change.reason() == ElectionReason.MASTER_RESTARTED && isPaused(group)) {
            records.add(
                    new MetadataRecord.PromotionChanged(group.key(), Optional.of(OpenPromotion.awaitingReturn(group))));
        }
        losses.onElection(group, viewOf(group), change).ifPresent(records::add);
        return records;
    }

    /** Whether the election must wait for the lease of the master that it replaces; the group is looked at again then. */
    boolean waitsForLease(BrokerGroup group, Decision.Accepted<Election> election) {
        MetadataRecord.MasterChanged change =
                (MetadataRecord.MasterChanged) election.records().get(0);
        OptionalLong untilMs = leases.holdsUpUntilMs(change, clock.nowMs());
        if (untilMs.isPresent() && softState(group.key()).isToBeReplaced(group, untilMs.getAsLong())) {
            long waitMs = untilMs.getAsLong() - clock.nowMs();
            lookAgainAt(untilMs.getAsLong(), group);
            observer.onElectionHeldUp(group.key(), waitMs);
            LOG.atInfo()
                    .addKeyValue("group", group.key())
                    .addKeyValue(
                            "master", group.master().map(BrokerId::toString).orElse("none"))
                    .addKeyValue("masterEpoch", group.masterEpoch())
                    .addKeyValue("reason", change.reason())
                    .addKeyValue("wait_ms", waitMs)
                    .log("event=election_waits_for_lease");
        }
        return untilMs.isPresent();
    }

    /** Has the group looked at again at this time. */
    void lookAgainAt(long atMs, BrokerGroup group) {
        timers.at(atMs, group.key());
    }

    /** Remembers since when an election has been needed, or that none is. */
    void noteCause(BrokerGroup group, Decision.Accepted<Election> election) {
        if (election.records().isEmpty()) {
            causes.notNeeded(group.key());
        } else {
            causes.needed(group, viewOf(group), clock.nowMs());
        }
    }

    /** Remembers what came of an election whose records are being replicated. */
    void noteResult(BrokerGroup after) {
        if (after.master().isPresent()) {
            softState(after.key()).elected(clock.nowMs());
        } else {
            noteFailure(after);
        }
    }

    private void noteFailure(BrokerGroup group) {
        LivenessView live = viewOf(group);
        if (group.everElected()) {
            causes.needed(group, live, clock.nowMs());
        }
        failedElections.report(group, live, softState(group.key()), clock.nowMs());
    }

    /** What the first election of the group waits for, in words for an operator; empty if for nothing. */
    public String whyFirstElectionWaits(BrokerGroup group) {
        GroupSoftState state = softState(group.key());
        return state.firstElectionSinceMs == GroupSoftState.NEVER ? "" : firstElections.whyItWaits(group, state);
    }

    /** The rules for first elections. */
    FirstElections firstElections() {
        return firstElections;
    }

    LivenessView viewOf(BrokerGroup group) {
        return liveness.view(group.key(), clock.nowMs());
    }
}
