package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.AgentAction.Note.Kind;
import java.util.Optional;

/**
 * Switches the broker to the role that the controllers have recorded. There is one switch at a time; an epoch is done
 * only when the broker's switch has succeeded. A switch that fails is tried again, and given back if it is to become
 * master and fails repeatedly or hangs; a newer epoch that comes meanwhile is next.
 */
final class RoleSwitch implements AgentTask {
    private static final long MIN_RETRY_MS = 200;
    private static final long MAX_RETRY_MS = 5_000;

    /** Without progress. Far above a healthy switch, which may wait seconds for writes to end. */
    private static final long HUNG_AFTER_MS = 30_000;

    /** About as long as the kept members need to connect, and to confirm the sends that have waited. */
    static final long FIRST_WRITES_MS = 150;

    private final SharedState shared;
    private final SwitchFailures history = new SwitchFailures();
    private Attempt attempt;
    private boolean hung;
    private boolean hadRole;
    private long progress;
    private long progressedMs;
    private long attempts;
    private int failures;
    private int failedEpoch = SharedState.NO_EPOCH;
    private long retryDueMs = Long.MIN_VALUE;
    private int epochOfLastLife = SharedState.NO_EPOCH;
    private String followed = "";

    private record Attempt(long number, int masterEpoch, boolean toMaster, String haAddress) {}

    RoleSwitch(SharedState shared) {
        this.shared = shared;
    }

    /**
     * Takes in a registration.
     *
     * @param lastLife a role as master up to this epoch belongs to an earlier life of the process
     */
    void start(int lastLife) {
        epochOfLastLife = lastLife;
    }

    /**
     * Takes note of an epoch that a controller or a peer knows: a master under an older one stops before anything else.
     */
    void learn(int masterEpoch, String from) {
        if (masterEpoch <= shared.knownMasterEpoch) {
            return;
        }
        shared.knownMasterEpoch = masterEpoch;
        if (shared.isMaster() && shared.roleEpoch < masterEpoch) {
            leaveRole("masterEpoch " + shared.roleEpoch + " is over: " + from + " knows of " + masterEpoch);
        }
    }

    /** Stops being master, at once. */
    void leaveRole(String cause) {
        shared.roleEpoch = SharedState.NO_EPOCH;
        shared.become(AgentState.FENCED, cause);
    }

    /** Whether this replica is the recorded master and may be it. */
    boolean isElected() {
        GroupView view = shared.view;
        return view.master() == shared.brokerId
                && view.masterEpoch() > epochOfLastLife
                && view.masterEpoch() != shared.resignedEpoch;
    }

    /** Whether the controllers name a master whom this replica can follow, be it itself. */
    boolean hasMaster() {
        GroupView view = shared.view;
        return view.master() != 0 && (view.master() != shared.brokerId || isElected());
    }

    boolean isSwitching() {
        return attempt != null;
    }

    /** Why this replica should be elected only as a last resort; empty: no reason. */
    Optional<Unfitness> unfit() {
        if (shared.isMaster() && shared.isolated && shared.report.unfit().isEmpty()) {
            return Unfitness.Code.ISOLATED.because(SharedState.ISOLATED);
        }
        return Unfitness.Code.ROLE_SWITCH_FAILED
                .because(history.unfit(shared.nowMs))
                .or(shared.report::unfit);
    }

    /** Whether this replica asks not to be elected now. A replica that was elected regardless tries to switch. */
    boolean declinesElections() {
        return (hung || history.backsOff(shared.nowMs)) && !isElected();
    }

    @Override
    public long dueMs() {
        if (attempt != null) {
            return hung ? Long.MAX_VALUE : progressedMs + HUNG_AFTER_MS;
        }
        if (!wantsSwitch()) {
            return Long.MAX_VALUE;
        }
        // Failures under an older epoch must not delay a promotion.
        return failedEpoch == shared.view.masterEpoch() ? retryDueMs : Long.MIN_VALUE;
    }

    private boolean wantsSwitch() {
        return shared.isRegistered()
                && !shared.stopRequested
                && hasMaster()
                && shared.view.masterEpoch() == shared.knownMasterEpoch
                && shared.roleEpoch != shared.view.masterEpoch();
    }

    @Override
    public void advance() {
        if (attempt != null) {
            watchAttempt();
        } else if (shared.nowMs >= dueMs()) {
            begin(shared.view);
        } else if (shared.state == AgentState.SLAVE) {
            followHaAddress();
        }
    }

    /** A hung switch blocks all later ones, so a master's role that comes meanwhile is given back as well. */
    private void watchAttempt() {
        if (shared.report.switchProgress() > progress) {
            progress = shared.report.switchProgress();
            progressedMs = shared.nowMs;
        }
        if (shared.nowMs >= dueMs()) {
            hung = true;
            history.onHung(attempt.toMaster, "it has not finished within " + HUNG_AFTER_MS / 1_000 + " s");
            shared.complain(Unfitness.textOf(unfit()));
        }
        if (hung && isElected()) {
            giveBack();
        }
    }

    private void giveBack() {
        shared.resignedEpoch = shared.view.masterEpoch();
        history.onPromotionFailed(shared.nowMs);
    }

    private void begin(GroupView view) {
        boolean toMaster = view.master() == shared.brokerId;
        String haAddress = haAddressOf(view);
        attempt = new Attempt(++attempts, view.masterEpoch(), toMaster, haAddress);
        progress = shared.report.switchProgress();
        progressedMs = shared.nowMs;
        if (toMaster) {
            if (shared.state != AgentState.FENCED) {
                leaveRole("becomes master under epoch " + view.masterEpoch());
            }
            shared.actions.add(new AgentAction.BecomeMaster(attempt.number, view.masterEpoch(), view.syncStateSet()));
        } else {
            String address =
                    shared.replica(view.master()).map(ReplicaView::address).orElse("");
            shared.actions.add(new AgentAction.BecomeSlave(
                    attempt.number, view.masterEpoch(), view.master(), address, haAddress, compareAfterMs(view)));
        }
    }

    /** A slave joins the set only after its comparison, so that waits only if the election has kept enough members. */
    private long compareAfterMs(GroupView view) {
        int enough = Math.max(2, shared.report.minInSyncReplicas());
        return hadRole && view.syncStateSet().members().size() >= enough ? FIRST_WRITES_MS : 0;
    }

    private String haAddressOf(GroupView view) {
        return shared.replica(view.master()).map(ReplicaView::haAddress).orElse("");
    }

    /** Tells a slave the address to copy from when it has changed: the controllers may not have known it at first. */
    private void followHaAddress() {
        GroupView view = shared.view;
        String haAddress = haAddressOf(view);
        if (shared.roleEpoch == view.masterEpoch() && !haAddress.isEmpty() && !haAddress.equals(followed)) {
            followed = haAddress;
            shared.actions.add(new AgentAction.FollowHaAddress(haAddress));
        }
    }

    /** True: the broker has a new role. */
    boolean onDone(long number) {
        if (attempt == null || attempt.number != number) {
            return false;
        }
        // After a resignation the leader relies on this replica accepting no write under that epoch.
        boolean counts = attempt.masterEpoch == shared.knownMasterEpoch
                && attempt.masterEpoch != shared.resignedEpoch
                && shared.isRegistered()
                && !shared.stopping;
        history.onSucceeded(attempt.toMaster && counts);
        boolean isNews = counts && shared.roleEpoch != attempt.masterEpoch;
        if (isNews) {
            settle();
        } else if (!counts) {
            shared.actions.note(Kind.STATE, "the switch to masterEpoch " + attempt.masterEpoch + " came too late");
        }
        attempt = null;
        hung = false;
        failures = 0;
        retryDueMs = Long.MIN_VALUE;
        return isNews;
    }

    private void settle() {
        hadRole = true;
        shared.roleEpoch = attempt.masterEpoch;
        followed = attempt.haAddress;
        shared.complain("");
        shared.become(
                attempt.toMaster ? AgentState.MASTER : AgentState.SLAVE, "switched under epoch " + attempt.masterEpoch);
    }

    void onFailed(long number, String reason) {
        if (attempt == null || attempt.number != number) {
            return;
        }
        Attempt failed = attempt;
        attempt = null;
        hung = false;
        history.onFailed(failed.toMaster, reason);
        failures = failed.masterEpoch == failedEpoch ? failures + 1 : 1;
        failedEpoch = failed.masterEpoch;
        retryDueMs = shared.nowMs + SwitchFailures.delayMs(failures, MIN_RETRY_MS, MAX_RETRY_MS);
        shared.complain("switch to " + (failed.toMaster ? "master" : "slave") + " under epoch " + failed.masterEpoch
                + " failed on attempt " + failures + ": " + reason);
        shared.actions.note(Kind.SWITCH_FAILED, shared.problem);
        if (shared.roleEpoch == failed.masterEpoch) {
            leaveRole(shared.problem);
        }
        if (failures >= SwitchFailures.LIMIT && failed.masterEpoch == shared.view.masterEpoch() && isElected()) {
            giveBack();
        }
    }
}
