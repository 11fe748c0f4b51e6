package io.mqcontroller.agent.core;

import java.util.Optional;

/**
 * Registers the replica with the controllers: an id is asked for, stored on disk with a check code, applied for, stored
 * as the broker's own, and registered. Each step may be repeated after a crash or a lost answer: the check code tells a
 * retry from a stranger.
 *
 * <p>A broker that the controllers reject because another one has its id stores that with its identity. Otherwise it would take the
 * id as soon as the other broker pauses.
 */
final class Registration implements AgentTask {
    private static final long RETRY_MS = 1_000;
    private static final long REJECTED_RETRY_MS = 5_000;

    private final SharedState shared;
    private final LeaderSearch search;
    private final Requests requests;
    private Optional<Identity> stored = Optional.empty();
    private Optional<Identity> storing = Optional.empty();
    private String newCheckCode = "";
    private String rejection = "";
    private boolean again;
    private long dueMs = Long.MAX_VALUE;

    /** A masterEpoch recorded for this replica before this life of its process is not its own any more. */
    private int epochOfLastLife = SharedState.NO_EPOCH;

    Registration(SharedState shared, LeaderSearch search, Requests requests) {
        this.shared = shared;
        this.search = search;
        this.requests = requests;
    }

    void start(Optional<Identity> identity, String checkCode) {
        newCheckCode = checkCode;
        stored = identity;
        dueMs = shared.nowMs;
        if (identity.isEmpty()) {
            return;
        }
        Identity found = identity.get();
        AgentSettings settings = shared.settings;
        if (!found.cluster().equals(settings.cluster()) || !found.brokerName().equals(settings.brokerName())) {
            shared.complain("the identity file is of " + found + ", and this broker is configured as "
                    + settings.cluster() + "#" + settings.brokerName()
                    + ": correct the configuration, or start the broker on a new store directory and keep this one");
            shared.become(AgentState.REFUSED, "identity of another group");
        } else if (found.isFinal()) {
            own(found);
        }
    }

    private void own(Identity identity) {
        shared.brokerId = identity.brokerId();
        if (identity.rejected()) {
            enterRejected("the controllers have rejected this store before");
        } else {
            shared.become(AgentState.IDENTIFIED, "brokerId " + identity.brokerId());
        }
    }

    /** Leaves the group, because another broker has this id. */
    void onIdTaken(String why) {
        if (shared.state == AgentState.REJECTED) {
            return;
        }
        if (shared.isRegistered()) {
            shared.actions.add(new AgentAction.LeaveGroup());
        }
        enterRejected(why);
        dueMs = shared.nowMs;
        store(stored.orElseThrow().asRejected());
    }

    private void enterRejected(String why) {
        shared.roleEpoch = SharedState.NO_EPOCH;
        shared.become(AgentState.REJECTED, "another broker has brokerId " + shared.brokerId);
        shared.complain("this broker takes no role until an operator decides, see the runbook BrokerIdentityConflict"
                + " (BROKER_ID_TAKEN): " + why);
    }

    /** Registers again, because the controllers do not know the replica at its address. */
    void registerAgain() {
        if (!again) {
            again = true;
            dueMs = shared.nowMs;
        }
    }

    int epochOfLastLife() {
        return epochOfLastLife;
    }

    @Override
    public long dueMs() {
        return isDone() || isBusy() || !search.isWithLeader() ? Long.MAX_VALUE : dueMs;
    }

    private boolean isDone() {
        return shared.state == AgentState.REFUSED || shared.stopping || shared.isRegistered() && !again;
    }

    private boolean isBusy() {
        return storing.isPresent()
                || requests.isWaiting(ControllerRequest.NextBrokerId.class)
                || requests.isWaiting(ControllerRequest.ApplyBrokerId.class)
                || requests.isWaiting(ControllerRequest.Register.class);
    }

    @Override
    public void advance() {
        if (shared.nowMs < dueMs()) {
            return;
        }
        boolean rejected = shared.state == AgentState.REJECTED;
        if (rejected && !stored.orElseThrow().rejected()) {
            store(stored.get().asRejected());
        }
        if (shared.brokerId != 0) {
            AgentSettings settings = shared.settings;
            requests.ask(new ControllerRequest.Register(
                    shared.brokerId, settings.address(), settings.haAddress(), rejected));
        } else if (stored.isPresent()) {
            Identity applied = stored.get();
            requests.ask(new ControllerRequest.ApplyBrokerId(
                    applied.brokerId(), applied.checkCode().orElseThrow()));
        } else {
            requests.ask(new ControllerRequest.NextBrokerId());
        }
    }

    void onOffered(long brokerId) {
        if (shared.brokerId == 0 && stored.isEmpty()) {
            store(identity(brokerId, Optional.of(newCheckCode)));
        }
    }

    void onTaken() {
        if (shared.brokerId == 0) {
            store(identity(stored.orElseThrow().brokerId(), Optional.empty()));
        }
    }

    /** Takes in the answer to a registration. Returns whether it is the first of this process. */
    boolean onRegistered(GroupView view) {
        if (view.master() == shared.brokerId && view.masterEpoch() != shared.roleEpoch) {
            // Also at a later registration: another process with this id may have had that role.
            epochOfLastLife = Math.max(epochOfLastLife, view.masterEpoch());
        }
        if (shared.isRegistered()) {
            again = false;
            return false;
        }
        shared.registeredAtMs = shared.nowMs;
        shared.complain("");
        shared.become(AgentState.REGISTERED, view.toString());
        return true;
    }

    void onRefused(ControllerRequest request, ControllerAnswer.NotDone answer) {
        dueMs = shared.nowMs + RETRY_MS;
        boolean taken = answer.reason() == ControllerAnswer.Reason.BROKER_ID_TAKEN;
        if (shared.state == AgentState.REJECTED) {
            dueMs = shared.nowMs + REJECTED_RETRY_MS;
        } else if (taken && request instanceof ControllerRequest.Register) {
            onIdTaken(answer.message());
        } else if (taken) {
            // Another replica was faster: ask for another id.
            stored = Optional.empty();
            dueMs = shared.nowMs;
        } else if (answer.reason() != ControllerAnswer.Reason.OVERLOADED
                && answer.reason() != ControllerAnswer.Reason.UNKNOWN_OUTCOME) {
            report(answer);
        }
    }

    /** Reports a rejection, whose message has the remedy. The agent keeps asking. */
    void report(ControllerAnswer.NotDone answer) {
        rejection = "the controllers reject this broker (" + answer.reason() + "): " + answer.message();
        shared.complain(rejection);
    }

    /** Withdraws a reported rejection, because the leader has accepted a heartbeat. */
    void onAccepted() {
        if (shared.problem.equals(rejection)) {
            shared.complain("");
        }
    }

    private Identity identity(long brokerId, Optional<String> checkCode) {
        return new Identity(shared.settings.cluster(), shared.settings.brokerName(), brokerId, checkCode);
    }

    private void store(Identity identity) {
        storing = Optional.of(identity);
        shared.actions.add(new AgentAction.StoreIdentity(identity));
    }

    void onStored() {
        if (storing.isEmpty()) {
            return;
        }
        stored = storing;
        storing = Optional.empty();
        dueMs = shared.nowMs;
        if (stored.get().isFinal() && shared.brokerId == 0) {
            own(stored.get());
        }
    }

    void onNotStored(String reason) {
        storing = Optional.empty();
        dueMs = shared.nowMs + RETRY_MS;
        shared.complain("the identity file cannot be written: " + reason);
    }
}
