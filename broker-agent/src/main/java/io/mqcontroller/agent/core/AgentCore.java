package io.mqcontroller.agent.core;

import java.util.List;

/**
 * The agent as a pure state machine: events in, actions out. This class only passes the events to its parts, in order.
 */
public final class AgentCore {
    private final SharedState shared;
    private final LeaderSearch search;
    private final Requests requests;
    private final Registration registration;
    private final RoleSwitch roles;
    private final SyncStateSetKeeper keeper;
    private final PeerConfirmation peers;
    private final Promises promises;
    private final GroupMinimum minimum;
    private final ControllerLease lease;
    private final WriteFencing permit;
    private final Heartbeats heartbeats;
    private final MasterWatch masterWatch;
    private final PeriodicRequests periodicRequests;
    private final Shutdown shutdown;
    private final HandOver handOver;

    /** In the order in which they advance. */
    private final List<AgentTask> tasks;

    public AgentCore(AgentSettings settings) {
        shared = new SharedState(settings);
        search = new LeaderSearch(shared);
        requests = new Requests(shared, search);
        registration = new Registration(shared, search, requests);
        roles = new RoleSwitch(shared);
        promises = new Promises(shared);
        minimum = new GroupMinimum(shared);
        keeper = new SyncStateSetKeeper(shared, requests, search, promises);
        lease = new ControllerLease(shared);
        peers = new PeerConfirmation(shared, lease, keeper);
        permit = new WriteFencing(shared, lease, keeper, peers, promises);
        heartbeats = new Heartbeats(shared, search, requests, keeper, lease, permit, peers, roles, promises);
        masterWatch = new MasterWatch(shared, search, heartbeats);
        periodicRequests = new PeriodicRequests(shared, search, requests, roles);
        handOver = new HandOver(shared, search, keeper, roles, heartbeats);
        shutdown = new Shutdown(shared, search, keeper, roles, heartbeats, handOver);
        tasks = List.of(
                registration,
                roles,
                keeper,
                peers,
                promises,
                permit,
                handOver,
                shutdown,
                masterWatch,
                heartbeats,
                periodicRequests,
                new LeaderAbsence(shared, search));
    }

    /**
     * Takes in what has happened.
     *
     * @param nowMs monotonic time in ms, rounded down, never less than at the call before
     * @return what must happen now, in this order
     */
    public List<AgentAction> step(long nowMs, AgentEvent event) {
        shared.nowMs = nowMs;
        if (shared.state == AgentState.STOPPED) {
            if (event instanceof AgentEvent.PeerAsked asked) {
                shared.actions.add(new AgentAction.AnswerPeer(asked.question(), false, shared.knownMasterEpoch));
            }
            return shared.actions.take();
        }
        onEvent(event);
        if (shared.state != AgentState.STOPPED) {
            advance();
        }
        permit.refresh();
        return shared.actions.take();
    }

    private void onEvent(AgentEvent event) {
        switch (event) {
            case AgentEvent.Tick tick -> onTick(tick.broker());
            case AgentEvent.Woken _ -> {
                // Only time has gone on.
            }
            case AgentEvent.Answered answered -> onAnswered(answered);
            case AgentEvent.Pushed pushed -> {
                if (search.isCurrent(pushed.connection())) {
                    onView(pushed.group());
                }
            }
            case AgentEvent.Greeted greeted -> {
                if (search.onGreeted(greeted)) {
                    onLeaderFound();
                }
            }
            case AgentEvent.ConnectionLost lost -> {
                if (search.isCurrent(lost.connection())) {
                    search.onLost(lost.reason());
                    forgetRequests();
                } else {
                    search.onOtherLost(lost.connection());
                }
            }
            case AgentEvent.ControllersResolved resolved -> search.onAddresses(resolved.addresses());
            case AgentEvent.SwitchDone done -> onSwitchDone(done.attempt());
            case AgentEvent.SwitchFailed failed -> roles.onFailed(failed.attempt(), failed.reason());
            case AgentEvent.PermitRevoked revoked -> onPermitRevoked(revoked.masterEpoch());
            case AgentEvent.WritesPaused paused -> handOver.onPaused(paused.number());
            case AgentEvent.Prepared prepared -> handOver.onPrepared(prepared);
            case AgentEvent.IdentityStored _ -> registration.onStored();
            case AgentEvent.IdentityNotStored notStored -> registration.onNotStored(notStored.reason());
            case AgentEvent.StopRequested _ -> shutdown.begin();
            case AgentEvent.Started started -> onStarted(started);
            case AgentEvent.PeerAsked asked -> onPeerAsked(asked);
            case AgentEvent.PeerAnswered answer -> {
                learn(answer.knownMasterEpoch(), "a peer");
                peers.onAnswer(answer);
                promises.onAnswer(answer);
            }
            case AgentEvent.PortProbed probed -> masterWatch.onPortProbed(probed);
            case AgentEvent.PeerSilent silent -> {
                peers.onSilent(silent.question());
                promises.onSilent(silent.question());
            }
        }
    }

    private void onStarted(AgentEvent.Started started) {
        shared.report = started.broker();
        promises.start();
        registration.start(started.identity(), started.newCheckCode());
        if (shared.state != AgentState.REFUSED) {
            search.start(started.controllers(), started.remembered());
        }
    }

    private void onLeaderFound() {
        heartbeats.soon();
        masterWatch.onLeaderFound();
        periodicRequests.askForGroupSoon();
    }

    private void onTick(BrokerReport report) {
        shared.report = report;
        keeper.onReport();
        if (keeper.suspectsExit() && !requests.isWaiting(ControllerRequest.GetGroup.class)) {
            periodicRequests.askForGroupSoon();
        }
        heartbeats.onReport();
        masterWatch.onReport();
        shutdown.onReport();
        handOver.onReport();
    }

    /**
     * Answers a master that asks for confirmation. Only a replica that has registered since its process started may
     * confirm: what it knew before that is forgotten.
     */
    private void onPeerAsked(AgentEvent.PeerAsked asked) {
        boolean meant = shared.isRegistered()
                && asked.brokerId() == shared.brokerId
                && asked.master() != shared.brokerId
                && asked.leaseMs() <= shared.settings.leaseMs();
        if (meant && asked.masterEpoch() > shared.knownMasterEpoch) {
            onEpochClaimed(asked);
            return;
        }
        boolean recordedAnother =
                asked.masterEpoch() == shared.view.masterEpoch() && asked.master() != shared.view.master();
        boolean confirmed = meant && !recordedAnother && asked.masterEpoch() >= shared.knownMasterEpoch;
        if (confirmed) {
            promises.give(asked);
        }
        shared.actions.add(new AgentAction.AnswerPeer(asked.question(), confirmed, shared.knownMasterEpoch));
    }

    /**
     * Answers a request under an epoch that no controller has told this agent. Any client of the broker can send one, so the epoch
     * is never adopted or reported: only the controllers can confirm it. If it is true, the sender needs no more than that this
     * broker stops relying on its peers' promises. A lease stays valid, because the controllers honour it.
     */
    private void onEpochClaimed(AgentEvent.PeerAsked asked) {
        peers.forget();
        if (!requests.isWaiting(ControllerRequest.GetGroup.class)) {
            periodicRequests.askForGroupSoon();
        }
        // A promise would fence the recorded master.
        boolean isMaster = shared.view.master() == shared.brokerId;
        boolean confirmed = !isMaster || asked.leaseMs() == 0;
        if (!isMaster) {
            promises.give(asked);
        }
        shared.actions.add(new AgentAction.AnswerPeer(
                asked.question(), confirmed, confirmed ? asked.masterEpoch() : shared.knownMasterEpoch));
    }

    /** Takes an epoch from the answer of a peer, which this agent has called at its recorded address. */
    private void learn(int masterEpoch, String from) {
        if (masterEpoch > shared.knownMasterEpoch && SafetyRules.isBelievable(masterEpoch, shared.knownMasterEpoch)) {
            roles.learn(masterEpoch, from);
            periodicRequests.askForGroupSoon();
        }
    }

    private void onSwitchDone(long attempt) {
        if (!roles.onDone(attempt)) {
            return;
        }
        if (shared.isMaster()) {
            keeper.start();
            heartbeats.onNewMasterEpoch();
        } else {
            heartbeats.soon();
        }
    }

    /** Gives the role back: whatever the controllers make of it, nothing can be written under this epoch any more. */
    private void onPermitRevoked(int masterEpoch) {
        if (shared.isMaster() && shared.roleEpoch <= masterEpoch) {
            shared.resignedEpoch = shared.roleEpoch;
            roles.leaveRole("was hung, and lost its write permit under epoch " + masterEpoch);
            heartbeats.soon();
        }
    }

    private void onView(GroupView told) {
        if (!shared.isRegistered() || !SafetyRules.follows(told, shared.view, shared.knownMasterEpoch)) {
            return;
        }
        if (isAboutAnother(told)) {
            roles.learn(told.masterEpoch(), "a controller");
            return;
        }
        boolean newSet =
                told.syncStateSet().epoch() != shared.view.syncStateSet().epoch();
        if (told.masterEpoch() != shared.view.masterEpoch()) {
            told.replica(told.master())
                    .ifPresent(master -> shared.actions.add(new AgentAction.AnnounceMaster(master.address())));
            if (told.master() == shared.brokerId) {
                masterWatch.onElected();
            }
        }
        shared.view = told;
        roles.learn(told.masterEpoch(), "a controller");
        minimum.onView();
        keeper.onView();
        if (newSet && shared.isMaster()) {
            // The leader hears of a slave's connection from its master alone, and would refuse to switch over to a new
            // member.
            heartbeats.soon();
        }
    }

    private boolean isAboutAnother(GroupView told) {
        return SafetyRules.isAboutAnother(told, shared.brokerId, shared.settings.address());
    }

    private void onAnswered(AgentEvent.Answered answered) {
        if (!search.isCurrent(answered.connection())) {
            if (search.onLateAnswer(answered)) {
                onLeaderFound();
            }
            return;
        }
        Requests.Sent sent = requests.onAnswered(answered.request());
        if (sent == null) {
            return;
        }
        search.onAnswered();
        ControllerAnswer answer = answered.answer();
        switch (answer) {
            case ControllerAnswer.NotDone notDone -> onNotDone(sent, notDone);
            case ControllerAnswer.Heartbeat heartbeat -> onHeartbeatAnswered(sent, heartbeat);
            case ControllerAnswer.Group group -> onGroup(sent, group.group());
            case ControllerAnswer.BrokerIdOffered offered -> registration.onOffered(offered.brokerId());
            case ControllerAnswer.BrokerIdTaken _ -> registration.onTaken();
            case ControllerAnswer.Members members -> periodicRequests.onPolled(members);
        }
    }

    private void onHeartbeatAnswered(Requests.Sent sent, ControllerAnswer.Heartbeat answer) {
        periodicRequests.setPollsControllers(answer.controllers().isEmpty());
        answer.controllers().ifPresent(search::onMembers);
        onView(answer.group());
        if (isAboutAnother(answer.group())) {
            // The id has been recorded for another broker, so neither the role nor the lease is meant for this one.
            registration.registerAgain();
            return;
        }
        registration.onAccepted();
        minimum.onAnswer(answer);
        heartbeats.onAnswer(sent, (ControllerRequest.Heartbeat) sent.content(), answer);
        shutdown.onAnswered(sent.number());
        onOrder((ControllerRequest.Heartbeat) sent.content(), answer);
    }

    /** Takes an order to hand over, if this replica is still the master that sent the heartbeat. */
    private void onOrder(ControllerRequest.Heartbeat sent, ControllerAnswer.Heartbeat answer) {
        if (shared.isMaster() && sent.roleEpoch() == shared.roleEpoch) {
            if (sent.handOver().seeksSuccessor()) {
                handOver.onSuccessorChosen(answer.handOver().map(HandOverOrder::to));
            } else {
                answer.handOver().ifPresent(handOver::onOrder);
            }
        }
    }

    private void onGroup(Requests.Sent sent, GroupView view) {
        if (sent.content() instanceof ControllerRequest.Register && shared.state != AgentState.REJECTED) {
            boolean first = registration.onRegistered(view);
            roles.start(registration.epochOfLastLife());
            onView(view);
            if (first) {
                periodicRequests.onRegistered();
            }
            heartbeats.soon();
            return;
        }
        onView(view);
        keeper.onAltered(sent.number());
    }

    private void onNotDone(Requests.Sent sent, ControllerAnswer.NotDone answer) {
        ControllerRequest request = sent.content();
        boolean unknown = answer.reason() == ControllerAnswer.Reason.UNKNOWN_OUTCOME;
        if (unknown) {
            keeper.onUnknown(sent.number());
        } else {
            keeper.onRefused(sent.number(), answer);
        }
        if (answer.reason() == ControllerAnswer.Reason.NOT_LEADER) {
            search.moveTo(answer.leaderAddress(), "it is no longer the leader");
            forgetRequests();
            return;
        }
        switch (answer.reason()) {
            case UNKNOWN_GROUP, UNKNOWN_REPLICA -> registration.registerAgain();
            case BROKER_ID_TAKEN -> {
                if (request instanceof ControllerRequest.Heartbeat) {
                    registration.onIdTaken(answer.message());
                }
            }
            case NO_PERMISSION -> {
                if (request instanceof ControllerRequest.Heartbeat) {
                    registration.report(answer);
                }
            }
            case NOT_THE_MASTER, STALE_MASTER_EPOCH, STALE_SYNC_STATE_SET_EPOCH -> periodicRequests.askForGroupSoon();
            default -> {
                // Requests that failed for other reasons are repeated in their own time.
            }
        }
        switch (request) {
            case ControllerRequest.NextBrokerId _, ControllerRequest.ApplyBrokerId _, ControllerRequest.Register _ ->
                registration.onRefused(request, answer);
            case ControllerRequest.ElectMaster _ -> periodicRequests.onElectionRefused(answer);
            case ControllerRequest.Heartbeat _,
                    ControllerRequest.AlterSyncStateSet _,
                    ControllerRequest.GetGroup _,
                    ControllerRequest.GetCluster _ -> {
                // The reason alone decides what follows.
            }
        }
    }

    /** Gives up the requests of a lost connection. They may have taken effect. */
    private void forgetRequests() {
        requests.takeAll().forEach(sent -> keeper.onUnknown(sent.number()));
    }

    private void advance() {
        if (requests.isOverdue()) {
            search.onSilent(requests.oldestSentMs());
            forgetRequests();
        }
        if (search.advance()) {
            forgetRequests();
        }
        tasks.forEach(AgentTask::advance);
    }

    /** When a {@link AgentEvent.Tick} is due even if nothing happens. */
    public long nextDueMs() {
        if (shared.state == AgentState.STOPPED) {
            return Long.MAX_VALUE;
        }
        long dueMs = Math.min(search.dueMs(), requests.dueMs());
        for (AgentTask task : tasks) {
            dueMs = Math.min(dueMs, task.dueMs());
        }
        return dueMs;
    }

    /** The controllers, as their leader has named them last. */
    public ControllerList controllers() {
        return search.controllers();
    }

    /** The replicas of the group, as the controllers have told them last; none before that. */
    public List<ReplicaView> replicas() {
        return shared.view.replicas();
    }

    /** The current status of the agent. */
    public AgentStatus status() {
        return new AgentStatus(
                shared.state,
                shared.brokerId,
                shared.roleEpoch,
                shared.knownMasterEpoch,
                shared.view.master(),
                shared.isMaster() ? keeper.confirmed() : shared.view.syncStateSet(),
                keeper.acking(),
                shared.ruleInForce,
                permit.allowedUntilMs(),
                lease.untilMs(),
                promises.untilMs(),
                permit.fencings(),
                search.controller(),
                shared.problem,
                shared.isMaster() ? keeper.awaitsMembers() : roles.isSwitching() && roles.isElected());
    }
}
