package io.mqcontroller.controller.loop;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.RoleNotifier;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.decide.ElectionPolicy;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.history.ControllerEvents;
import io.mqcontroller.controller.history.ElectionCauses;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.EventOutbox;
import io.mqcontroller.controller.history.NoteWriter;
import io.mqcontroller.controller.history.Observations;
import io.mqcontroller.controller.history.ReplicaEvents;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.Admissions;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.mastership.DamagedMasters;
import io.mqcontroller.controller.mastership.DrainRequests;
import io.mqcontroller.controller.mastership.Drains;
import io.mqcontroller.controller.mastership.ElectionPauses;
import io.mqcontroller.controller.mastership.ElectionRequests;
import io.mqcontroller.controller.mastership.Elections;
import io.mqcontroller.controller.mastership.EndedBrokers;
import io.mqcontroller.controller.mastership.FlappingBrake;
import io.mqcontroller.controller.mastership.GroupAssessor;
import io.mqcontroller.controller.mastership.GroupMinimums;
import io.mqcontroller.controller.mastership.IdentityConflicts;
import io.mqcontroller.controller.mastership.LeaderDrain;
import io.mqcontroller.controller.mastership.LeaderTask;
import io.mqcontroller.controller.mastership.LeaseLength;
import io.mqcontroller.controller.mastership.LeaseSettings;
import io.mqcontroller.controller.mastership.LogComparisonOrders;
import io.mqcontroller.controller.mastership.LogContradictions;
import io.mqcontroller.controller.mastership.LogMarks;
import io.mqcontroller.controller.mastership.Losses;
import io.mqcontroller.controller.mastership.MasterLeases;
import io.mqcontroller.controller.mastership.PreferredMasters;
import io.mqcontroller.controller.mastership.RecordCorrections;
import io.mqcontroller.controller.mastership.RoleAnnouncer;
import io.mqcontroller.controller.mastership.SwitchOvers;
import io.mqcontroller.controller.mastership.SyncStateSets;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.replication.RecentStates;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.controller.replication.StateCheckpoint;
import io.mqcontroller.controller.replication.UnreadableRecordException;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.status.GroupDetails;
import io.mqcontroller.controller.status.GroupReader;
import io.mqcontroller.controller.status.GroupStatusBuilder;
import io.mqcontroller.controller.status.SlaveLags;
import io.mqcontroller.controller.status.ViewRefresh;
import io.mqcontroller.proto.controller.SavedHistory;
import io.mqcontroller.raft.core.NodeId;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller as a single-threaded state machine: it processes events, decides, and has {@link Consensus} replicate
 * the decisions. It has no clock, thread or socket, so the same code runs in production and in a simulation.
 *
 * <p>A driver ({@link ControllerLoop}, or a simulation) calls {@link #turn} with the time and the events since the last
 * turn: requests and closed connections from a {@link LoopService}, and Raft's events in Raft's order ({@link
 * ControllerEvent.Committed}, {@code ProposalSettled}, {@code ReadSettled}, {@code Leading}, {@code Following}, {@code
 * Capture}, {@code Restore}). A turn is due at {@link #nextDueMs} even without events. Messages that no request asked
 * for go to the {@link RoleNotifier}.
 */
public final class ControllerCore {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerCore.class);
    private static final long MEND_INTERVAL_MS = 100;
    private static final int RECENT_STATES = 64;

    private final Consensus consensus;
    private volatile SortedMap<String, String> zones;
    private final ControllerObserver observer;
    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final MasterLeases leases;
    private final AgentStatuses agents = new AgentStatuses();
    private final SlaveLags lags;
    private final SwitchOvers switchOvers;
    private final GroupAssessor assessor;
    private final Drains drains;
    private final Elections elections;
    private final LogContradictions logs;
    private final Admissions admissions;
    private final HeartbeatIntake heartbeats;
    private final HeartbeatForwarding forwarding;
    private final RequestHandler requests;
    private final CommittedRecords committedRecords;
    private final RoleAnnouncer announcer;
    private final EventHistory history;
    private final NoteWriter notes;
    private final EventOutbox outbox;
    private final ReplicaEvents replicaEvents;
    private final ControllerEvents controllerEvents;

    /** Tasks that only a leader has, in the order of a turn. Leases come first, because elections wait for them. */
    private final List<LeaderTask> leaderTasks;

    private final RecentStates recentStates = new RecentStates(RECENT_STATES);
    private final GroupReader reader;
    private final ViewRefresh view;

    private long mendDueMs = Long.MAX_VALUE;
    /**
     * Whether elections may have been lost with proposals that were not taken, so that all groups must be looked at
     * again.
     */
    private boolean electionsAreDue;

    /**
     * @param policy for choosing masters, until {@link ControllerEvent.PolicyChanged}
     * @param history receives the events for operators
     * @param wallMs clock for the time of day
     */
    public ControllerCore(
            ControllerSettings settings,
            Consensus consensus,
            ElectionPolicy policy,
            RoleNotifier notifier,
            ControllerObserver observer,
            EventHistory history,
            LongSupplier wallMs) {
        this.consensus = consensus;
        this.observer = observer;
        zones = settings.values().find(Settings.ZONES).orElse(Collections.emptySortedMap());
        clock = new LoopClock(ControllerSettings.STALL_MS, wallMs);
        log = new DecisionLog(consensus, ControllerSettings.MAX_INFLIGHT_PROPOSALS, settings.maxBatchRecords());
        liveness = new ReplicaLiveness(consensus.self(), settings.values());
        lags = new SlaveLags(liveness, agents);
        this.history = history;
        notes = new NoteWriter(clock, log, history);
        outbox = new EventOutbox(clock, consensus, log, notes);
        controllerEvents = new ControllerEvents(clock, notes, outbox, settings.get(Settings.ELECTION_TIMEOUT));
        Observations observations = new Observations(clock, liveness, agents);
        replicaEvents = new ReplicaEvents(clock, log, liveness, observations, notes);
        ElectionCauses causes = new ElectionCauses(clock, observations, notes);
        LeaseSettings lease = new LeaseSettings(settings.get(Settings.MASTER_LEASE));
        leases = new MasterLeases(lease, clock, log);
        LogMarks marks = new LogMarks(clock, log, liveness);
        Losses losses = new Losses(clock, log);
        FlappingBrake brake = new FlappingBrake(clock, settings.get(Settings.MAX_FLAPPING_BACKOFF_MS));
        elections =
                new Elections(settings, clock, log, liveness, leases, marks, losses, brake, causes, policy, observer);
        ElectionPauses pauses = new ElectionPauses(clock, log, elections);
        IdentityConflicts identities = new IdentityConflicts(clock, log, liveness, leases);
        RecordCorrections corrections = new RecordCorrections(clock, log, liveness, elections, leases);
        switchOvers = new SwitchOvers(clock, log, liveness, agents, causes, observer);
        assessor = new GroupAssessor(clock, log, liveness, agents, elections, switchOvers);
        reader = new GroupReader(
                clock, log, liveness, agents, lags, elections, switchOvers, identities, assessor, this::quorum);
        GroupStatusBuilder statuses = new GroupStatusBuilder(clock, assessor);
        view = new ViewRefresh(clock, log, liveness, agents, brake, reader, statuses);
        drains = new Drains(clock, log, switchOvers, assessor, new LeaderDrain(clock, consensus, log));
        logs = new LogContradictions(log, liveness);
        SyncStateSets syncStateSets =
                new SyncStateSets(clock, log, liveness, elections, logs, marks, observations, observer);
        admissions = new Admissions(clock, log, liveness);
        heartbeats = new HeartbeatIntake(
                clock,
                log,
                liveness,
                elections,
                marks,
                losses,
                syncStateSets,
                lags,
                identities,
                admissions,
                replicaEvents,
                observer);
        forwarding = new HeartbeatForwarding(
                clock, consensus, log, liveness, heartbeats, notes, observer, ControllerSettings.RELAY_INTERVAL_MS);
        LogComparisonOrders logOrders = new LogComparisonOrders(log, agents);
        GroupMinimums minimums = new GroupMinimums(clock, log, liveness, agents);
        requests = new RequestHandler(
                clock,
                log,
                liveness,
                elections,
                new ElectionRequests(clock, log, liveness, elections, observer),
                marks,
                losses,
                pauses,
                agents,
                leases,
                switchOvers,
                assessor,
                new DrainRequests(clock, consensus, log, liveness, agents, assessor, drains, this::quorum, observer),
                view,
                syncStateSets,
                new AgentHeartbeats(
                        clock,
                        log,
                        liveness,
                        heartbeats,
                        elections,
                        leases,
                        losses,
                        agents,
                        switchOvers,
                        assessor,
                        new DamagedMasters(switchOvers, assessor),
                        logOrders,
                        identities,
                        admissions,
                        corrections,
                        minimums,
                        replicaEvents,
                        observer),
                new EndedBrokers(clock, log, liveness, elections, leases, assessor, replicaEvents, observer),
                new GroupDetails(clock, liveness, elections, leases, agents, assessor, logs, reader, statuses, view),
                logOrders,
                identities,
                admissions,
                observer);
        announcer = new RoleAnnouncer(notifier, liveness, admissions);

        committedRecords = new CommittedRecords(
                clock,
                log,
                recentStates,
                liveness,
                leases,
                elections,
                switchOvers,
                marks,
                brake,
                agents,
                drains,
                logs,
                lags,
                announcer,
                admissions,
                history,
                replicaEvents,
                observer);
        leaderTasks = List.of(
                leases,
                pauses,
                losses,
                elections,
                marks,
                switchOvers,
                drains,
                new PreferredMasters(settings.get(Settings.PREFERRED_MASTER_HOLD), clock, log, switchOvers, assessor),
                syncStateSets,
                new LeaseLength(lease, clock, log),
                identities,
                corrections,
                admissions,
                replicaEvents::clear,
                notes::clear,
                agents::clear,
                lags::clear);
    }

    /**
     * Runs one turn: processes these events in order, then what is due, and sends out the decisions.
     *
     * @param monotonicMs never less than in the turn before
     * @throws UnreadableRecordException if this member cannot follow the log any further and must stop
     */
    public void turn(long monotonicMs, List<ControllerEvent> events) {
        if (clock.advanceTo(monotonicMs)) {
            LOG.atWarn()
                    .addKeyValue("effect", quoted("the stall does not count toward heartbeat timeouts"))
                    .addKeyValue("now_ms", monotonicMs)
                    .log("event=loop_stalled");
        }
        for (ControllerEvent event : events) {
            guarded("event", () -> on(event));
        }
        // After the events, so that heartbeats that waited in the mailbox count before their senders do not.
        guarded("expiry", this::expire);
        guarded("mending", this::mend);
        if (mayDecide()) {
            leaderTasks.forEach(task -> guarded(task.name(), task::advance));
        }
        guarded("relay", forwarding::advance);
        guarded("events", this::observe);
        log.flush(notes::forBatch);
        guarded("notes", notes::advance);
        guarded("view", view::advance);
    }

    /** The monotonic time at which a turn is due even if nothing happens. */
    public long nextDueMs() {
        long dueMs = Math.min(liveness.nextDueMs(), Math.min(mendDueMs, view.dueMs()));
        if (mayDecide()) {
            for (LeaderTask task : leaderTasks) {
                dueMs = Math.min(dueMs, task.dueMs());
            }
        }
        return clock.toMonotonic(Math.min(dueMs, Math.min(forwarding.dueMs(), notes.dueMs())));
    }

    /** Whether a proposal or a read is under way, whose end comes as an event. */
    boolean awaitsRound() {
        return log.awaitsRound();
    }

    /** Snapshot of the controller's state, about a second old; some seconds with very many groups. */
    public ControllerView view() {
        return view.view();
    }

    /** The voting controllers now. Any thread. */
    Quorum quorum() {
        return new Quorum(consensus.voters(), zones);
    }

    /** The monotonic time before which nothing in the view was read. */
    long viewAsOfMs() {
        return view.asOfMs();
    }

    /** The newest state that can be compared with that of other controllers. */
    public StateCheckpoint checkpoint() {
        return recentStates.checkpoint();
    }

    /** See {@link DecisionLog#formatInUse}. Any thread. */
    int formatInUse() {
        return log.formatInUse();
    }

    /** The replicated state, for tests and snapshots. */
    public ReplicatedState state() {
        return log.committed();
    }

    /** Runs a task so that its failure is logged, and neither ends the loop nor keeps the task from its next turn. */
    private void guarded(String task, Runnable work) {
        try {
            work.run();
        } catch (UnreadableRecordException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.atError().addKeyValue("task", task).setCause(e).log("event=task_failed");
            observer.onTaskFailed(task, e);
        }
    }

    private void on(ControllerEvent event) {
        switch (event) {
            case ControllerEvent.Ask<?, ?> ask -> onAsk(ask);
            case ControllerEvent.HeartbeatReceived received -> onHeartbeat(received.heartbeat());
            case ControllerEvent.Committed committed -> committedRecords.take(committed.entries());
            case ControllerEvent.ProposalSettled settled -> log.onSettled(settled.proposal(), settled.result());
            case ControllerEvent.ReadSettled settled -> log.onReadSettled(settled.read(), settled.result());
            case ControllerEvent.ConnectionClosed closed -> onConnectionClosed(closed.connection(), closed.givenUp());
            case ControllerEvent.Relayed relayed -> forwarding.take(relayed);
            case ControllerEvent.Told told -> outbox.add(told.event());
            case ControllerEvent.Leading leading -> onLeading(leading.term());
            case ControllerEvent.Following following -> onFollowing(following.leader());
            case ControllerEvent.BrokersWait wait -> liveness.brokersWait(wait.now());
            case ControllerEvent.HostsResolved resolved -> admissions.onResolved(resolved.addresses());
            case ControllerEvent.PolicyChanged changed -> elections.changePolicy(changed.policy());
            case ControllerEvent.ZonesChanged changed -> zones = changed.zones();
            case ControllerEvent.OneReplicaExpected expected -> {
                reader.expectOneReplicaIn(expected.names());
                view.beginAnew();
            }
            case ControllerEvent.Capture capture -> {
                ReplicatedState captured = log.committed();
                Optional<SavedHistory> events = history.save();
                capture.answer().accept(out -> SnapshotCodec.write(captured, events, out));
            }
            case ControllerEvent.StateAt wanted -> wanted.answer().accept(recentStates.upTo(wanted.index()));
            case ControllerEvent.Restore restore -> onRestore(restore);
        }
    }

    private <Q, T> void onAsk(ControllerEvent.Ask<Q, T> ask) {
        Consumer<Reply<T>> answer = ask.answer();
        if (!log.isLeading()) {
            answer.accept(new Reply.NotLeader<>(log.leader()));
        } else if (mustRefuse()) {
            if (ask.request() instanceof ControllerService.AgentHeartbeat heartbeat) {
                requests.hearOnly(heartbeat);
            }
            answer.accept(new Reply.Refused<>(
                    Refusal.OVERLOADED,
                    "too many changes are waiting to be replicated; nothing was changed; try again"));
        } else {
            try {
                ask.serveBy(requests);
            } catch (RuntimeException e) {
                answer.accept(new Reply.Indeterminate<>("internal error: " + e));
                throw e;
            }
        }
    }

    private boolean mustRefuse() {
        electionsAreDue |= log.mendForReads();
        return log.isBroken() || log.pendingReplies() >= ControllerSettings.MAX_WAITING_ANSWERS;
    }

    private void onHeartbeat(ControllerService.Heartbeat heartbeat) {
        HeartbeatReport report = new HeartbeatReport(
                heartbeat.group(),
                heartbeat.id(),
                heartbeat.address(),
                heartbeat.epoch(),
                heartbeat.maxOffset(),
                heartbeat.confirmOffset(),
                heartbeat.timeoutMs(),
                heartbeat.priority(),
                heartbeat.connection().value(),
                clock.nowMs(),
                Fitness.FIT,
                "",
                -1,
                heartbeat.connection().host(),
                Candidacy.UNKNOWN,
                heartbeat.connection().origin());
        if (!heartbeats.admits(report)) {
            return;
        }
        heartbeats.hear(report, consensus.self());
        observer.onHeartbeat(false);
        forwarding.heard(new ReplicaKey(heartbeat.group(), heartbeat.id()));
    }

    private void onConnectionClosed(ConnectionId connection, boolean givenUp) {
        if (givenUp) {
            liveness.givenUp(consensus.self(), connection.value());
            return;
        }
        liveness.closed(consensus.self(), connection.value(), clock.nowMs());
        forwarding.closed(connection.value());
    }

    private void onLeading(long term) {
        log.onLeading(term);
        forwarding.clear();
        log.committed().metadata().groups().forEach((key, group) -> liveness.presumeAlive(group, clock.nowMs()));
        leaderTasks.forEach(task -> task.onLeading(term));
        announcer.leads(consensus.self());
        announcer.repeatRecent(log.committed().metadata(), clock.nowMs());
        view.beginAnew();
        LOG.atInfo()
                .addKeyValue("term", term)
                .addKeyValue("groups", log.committed().metadata().groups().size())
                .log("event=deciding");
        // Last, so that no announcement waits for the history or fails with it.
        replicaEvents.onLeading();
        controllerEvents.onLeading(consensus.self());
    }

    private void onFollowing(Optional<NodeId> leader) {
        boolean wasLeading = log.isLeading();
        boolean sameLeader = !wasLeading && log.leader().equals(leader);
        if (wasLeading) {
            log.speculative().groups().forEach((key, group) -> liveness.forgetAgentConnections(group));
        }
        log.onFollowing(leader);
        if (wasLeading) {
            leaderTasks.forEach(LeaderTask::onFollowing);
            LOG.atInfo()
                    .addKeyValue("leader", leader.map(NodeId::value).orElse("unknown"))
                    .log("event=deciding_ended");
        }
        if (leader.isPresent()) {
            committedRecords.onLeaderKnown();
        }
        if (leader.isPresent() && !sameLeader) {

            announcer.leads(leader.get());
        }
        if (leader.isEmpty()) {
            forwarding.clear();
        } else if (!sameLeader) {
            forwarding.startOver();
        }
        view.beginAnew();
    }

    private void onRestore(ControllerEvent.Restore restore) {
        try {
            log.restore(SnapshotCodec.read(restore.content(), history::restore));
            recentStates.restore(log.committed());
            logs.restore(log.committed().metadata());
            view.beginAnew();
            restore.answer().accept(null);
        } catch (IOException | RuntimeException e) {
            restore.answer().accept(e);
        }
    }

    private void expire() {
        for (ReplicaKey key : liveness.expire(clock.nowMs())) {
            boolean registered =
                    log.group(key.group()).map(group -> group.has(key.id())).orElse(false);
            if (!registered) {
                liveness.forget(key);
                agents.forget(key);
            } else if (log.isLeading()) {
                LOG.atInfo()
                        .addKeyValue("group", key.group())
                        .addKeyValue("broker", key.id())
                        .addKeyValue(
                                "observed", liveness.whyDown(key).orElseThrow().cause())
                        .log("event=replica_dead");
                replicaEvents.onDown(key);
                elections.mayBeNeeded(key.group());
            }
        }
    }

    /** Notes the events that have no record. They travel with the decisions of this turn. */
    private void observe() {
        consensus.status().ifPresent(status -> controllerEvents.look(status, log.isLeading()));
        if (log.isLeading()) {
            replicaEvents.advance();
        }
        outbox.advance();
    }

    private void mend() {
        if (!log.isLeading() || !log.isBroken() && !electionsAreDue) {
            mendDueMs = Long.MAX_VALUE;
            electionsAreDue = false;
        } else if (mendDueMs == Long.MAX_VALUE) {
            mendDueMs = clock.nowMs() + MEND_INTERVAL_MS;
        } else if (clock.nowMs() >= mendDueMs) {
            mendDueMs = clock.nowMs() + MEND_INTERVAL_MS;
            electionsAreDue |= log.mend();
            if (electionsAreDue && !log.isBroken()) {
                electionsAreDue = false;
                elections.mayBeNeededAnywhere();
            }
        }
    }

    private boolean mayDecide() {
        return log.isLeading() && !log.isBroken();
    }
}
