package io.mqcontroller.agent.core;

/**
 * Sends periodic requests to the leader: for the group, as a safety net under heartbeats and pushes; for the list of controllers, unless
 * the responses to heartbeats have it; and for an election, as long as there is no master.
 */
final class PeriodicRequests implements AgentTask {
    private static final long FIRST_ELECTION_RETRY_MS = 1_000;
    private static final long RESTARTED_WAIT_MS = 1_000;
    private static final long WARNING_PERIOD_MS = 30_000;

    private final SharedState shared;
    private final LeaderSearch search;
    private final Requests requests;
    private final RoleSwitch roles;
    private long groupDueMs = Long.MAX_VALUE;
    private long clusterDueMs = Long.MAX_VALUE;
    private long electDueMs = Long.MAX_VALUE;
    private long warningDueMs = SharedState.NEVER;
    private boolean pollsControllers = true;

    PeriodicRequests(SharedState shared, LeaderSearch search, Requests requests, RoleSwitch roles) {
        this.shared = shared;
        this.search = search;
        this.requests = requests;
        this.roles = roles;
    }

    void onRegistered() {
        groupDueMs = shared.nowMs + shared.settings.get(AgentKeys.GROUP_POLL_MS);
        clusterDueMs = shared.nowMs;
        // The recorded master that restarted is elected anew without being asked for, once it has sent a heartbeat.
        electDueMs = shared.nowMs + (shared.view.master() == shared.brokerId ? RESTARTED_WAIT_MS : 0);
    }

    /** A leader of 0.7.0 names the controllers only when it is asked. */
    void setPollsControllers(boolean polls) {
        pollsControllers = polls;
    }

    /** Any controller responds to that poll, without a proof that it leads, so the list of a heartbeat takes precedence. */
    void onPolled(ControllerAnswer.Members members) {
        if (pollsControllers) {
            search.onMembers(members);
        }
    }

    /** Logs what a first election waits for, because that may be an operator. */
    void onElectionRefused(ControllerAnswer.NotDone answer) {
        if (answer.reason() == ControllerAnswer.Reason.NO_ELIGIBLE_REPLICA
                && shared.view.masterEpoch() == SharedState.NO_EPOCH
                && shared.nowMs >= warningDueMs) {
            warningDueMs = shared.nowMs + WARNING_PERIOD_MS;
            shared.actions.note(AgentAction.Note.Kind.PROBLEM, "this broker has no role yet: " + answer.message());
        }
    }

    /** Asks for the group soon, because the leader knows something that this agent does not. */
    void askForGroupSoon() {
        if (groupDueMs != Long.MAX_VALUE) {
            groupDueMs = shared.nowMs;
        }
    }

    @Override
    public long dueMs() {
        if (!search.isWithLeader() || !shared.isRegistered() || shared.stopping) {
            return Long.MAX_VALUE;
        }
        long dueMs = pollsControllers ? Math.min(groupDueMs, clusterDueMs) : groupDueMs;
        return wantsElection() ? Math.min(dueMs, electDueMs) : dueMs;
    }

    private boolean wantsElection() {
        return !shared.settings.get(AgentKeys.LEARNER)
                && !roles.hasMaster()
                && !shared.resigns()
                && !requests.isWaiting(ControllerRequest.ElectMaster.class);
    }

    @Override
    public void advance() {
        if (shared.nowMs < dueMs()) {
            return;
        }
        AgentSettings settings = shared.settings;
        if (shared.nowMs >= groupDueMs) {
            groupDueMs = shared.nowMs + settings.get(AgentKeys.GROUP_POLL_MS);
            requests.ask(new ControllerRequest.GetGroup());
        }
        if (pollsControllers && shared.nowMs >= clusterDueMs) {
            clusterDueMs = shared.nowMs + settings.get(AgentKeys.CONTROLLERS_POLL_MS);
            requests.ask(new ControllerRequest.GetCluster());
        }
        if (wantsElection() && shared.nowMs >= electDueMs) {
            boolean first = shared.view.masterEpoch() == SharedState.NO_EPOCH;
            electDueMs = shared.nowMs + (first ? FIRST_ELECTION_RETRY_MS : settings.get(AgentKeys.GROUP_POLL_MS));
            requests.ask(new ControllerRequest.ElectMaster(shared.brokerId));
        }
    }
}
