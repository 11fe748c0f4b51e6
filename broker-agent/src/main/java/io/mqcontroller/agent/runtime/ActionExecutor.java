package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.shared.net.PortProbe;
import io.mqcontroller.shared.net.PortState;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/** Carries out the core's actions. It runs on the agent's thread, and never waits. */
final class ActionExecutor {
    /** The parts of the runtime that the executor works with. */
    record Parts(
            AgentConfig config,
            ControllerLink controller,
            BrokerReplica replica,
            WritePermit permit,
            Clock clock,
            PeerQuestions peers,
            StoreProbe probe,
            AgentListener listener) {}

    private interface Switch {
        void run() throws Exception;
    }

    private final Parts parts;
    private final Consumer<AgentEvent> mailbox;
    private final Runnable whenStopped;
    private final IdentityFile identityFile;
    private final ExecutorService switches = OwnThread.ROLE_SWITCH.newPool(1);
    private final TaskQueue identityWrites = new TaskQueue(JobKind.STORE_IDENTITY);
    private final TaskQueue portProbes = new TaskQueue(JobKind.PROBE_MASTER_PORT, 1);
    private final RoleChangeCommand roleChange;
    private volatile long brokerId;
    private CompletableFuture<Void> preparation = CompletableFuture.completedFuture(null);

    ActionExecutor(Parts parts, Consumer<AgentEvent> mailbox, Runnable whenStopped) {
        this.parts = parts;
        this.mailbox = mailbox;
        this.whenStopped = whenStopped;
        identityFile = new IdentityFile(parts.config().identityFile());
        roleChange = new RoleChangeCommand(
                parts.config().roleChangeCommand(), text -> parts.listener().warn(text, null));
    }

    /** The replica's own id, as far as it has one. */
    void brokerId(long id) {
        brokerId = id;
    }

    /**
     * Fences the broker until the process ends, and closes the connection, over which a controller could take the
     * broker for healthy.
     */
    void fenceForGood() {
        parts.permit().revoke();
        close();
    }

    void close() {
        switches.shutdownNow();
        identityWrites.shutdownNow();
        roleChange.close();
        parts.controller().close();
    }

    void execute(AgentAction action) {
        BrokerReplica replica = parts.replica();
        switch (action) {
            case AgentAction.Dial dial -> parts.controller().dial(dial);
            case AgentAction.HangUp hangUp -> parts.controller().hangUp(hangUp);
            case AgentAction.Ask ask -> parts.controller().ask(ask);
            case AgentAction.StoreIdentity store -> storeIdentity(store);
            case AgentAction.AllowWrites allow -> allowWrites(allow);
            case AgentAction.Fence _ -> parts.permit().revoke();
            case AgentAction.Prepare prepare -> prepare(prepare);
            case AgentAction.CancelPreparation _ -> preparation.cancel(false);
            case AgentAction.AnnounceMaster(var address) -> replica.onMasterKnown(address);
            case AgentAction.DelayRoute(var ms) -> replica.delayRoute(ms);
            case AgentAction.PauseWrites pause -> pauseWrites(pause);
            case AgentAction.ResumeWrites _ -> parts.permit().resume();
            case AgentAction.BecomeMaster promotion -> becomeMaster(promotion);
            case AgentAction.BecomeSlave demotion -> becomeSlave(demotion);
            case AgentAction.LeaveGroup _ -> leaveGroup();
            case AgentAction.FollowHaAddress(var haAddress) -> replica.followHaAddress(haAddress);
            case AgentAction.UseSyncStateSet set -> replica.acknowledgeBy(set.acking(), set.counted(), set.withholds());
            case AgentAction.UseAckRule(var rule) -> replica.useAckRule(rule);
            case AgentAction.UseGroupMinimum minimum -> useGroupMinimum(minimum);
            case AgentAction.AskPeer question -> askPeer(question);
            case AgentAction.AnswerPeer answer -> parts.peers().answer(answer);
            case AgentAction.ProbePort probe -> probePort(probe);
            case AgentAction.Note note -> note(note);
            case AgentAction.Stopped _ -> onStopped();
        }
    }

    private void storeIdentity(AgentAction.StoreIdentity action) {
        identityWrites.offer(() -> {
            try {
                identityFile.store(action.identity());
                mailbox.accept(new AgentEvent.IdentityStored());
            } catch (IOException e) {
                mailbox.accept(new AgentEvent.IdentityNotStored(e.toString()));
            }
        });
    }

    private void allowWrites(AgentAction.AllowWrites action) {
        if (action.untilMs() == Long.MAX_VALUE) {
            parts.permit().grantWithoutEnd(action.masterEpoch());
        } else {
            parts.permit().grant(action.masterEpoch(), parts.clock().nanosAt(action.untilMs()));
        }
    }

    private void prepare(AgentAction.Prepare action) {
        try {
            preparation = parts.replica().prepareHandOver(action.successorAddress());
        } catch (RuntimeException e) {
            preparation = CompletableFuture.failedFuture(e);
        }
        preparation
                .thenRunAsync(parts.replica()::flushBeforePause, switches)
                .whenComplete((done, failure) -> mailbox.accept(new AgentEvent.Prepared(
                        action.number(),
                        failure == null
                                ? ""
                                : Objects.requireNonNullElse(failure.getCause(), failure)
                                        .toString())));
    }

    private void pauseWrites(AgentAction.PauseWrites action) {
        parts.replica().keepSends();
        parts.permit().pause();
        switches.execute(() -> {
            try {
                parts.replica().awaitWritesEnd();
                mailbox.accept(new AgentEvent.WritesPaused(action.number()));
            } catch (Throwable e) {
                parts.listener().warn("writes have not ended", e);
            }
        });
    }

    private void becomeMaster(AgentAction.BecomeMaster action) {
        MasterRole role = new MasterRole(
                brokerId, action.masterEpoch(), action.syncStateSet().members());
        carryOut(action.attempt(), () -> {
            parts.replica().useAckRule(AckRule.ALL_IN_SYNC);
            dropSlaveFindings(false);
            parts.replica().becomeMaster(role);
            dropSlaveFindings(true);
            tell("master", role.epoch(), parts.config().settings().address());
        });
    }

    /** The core gets a new report before it hears that the switch is done. */
    private void dropSlaveFindings(boolean promoted) {
        if (parts.probe().onPromotion(promoted)) {
            mailbox.accept(new AgentEvent.Woken());
        }
    }

    private void becomeSlave(AgentAction.BecomeSlave action) {
        SlaveRole role = new SlaveRole(
                brokerId,
                action.masterEpoch(),
                action.master(),
                action.address(),
                action.haAddress(),
                action.compareAfterMs());
        carryOut(action.attempt(), () -> {
            parts.probe().onDemotion();
            parts.replica().becomeSlave(role);
            tell("slave", role.epoch(), role.masterAddress());
        });
    }

    private void leaveGroup() {
        switches.execute(() -> {
            try {
                parts.replica().leaveGroup();
            } catch (Throwable e) {
                parts.listener().warn("this broker may still replicate under the id of another one; stop it", e);
            }
            tell("none", 0, "");
        });
    }

    private void tell(String role, int masterEpoch, String masterAddress) {
        AgentSettings settings = parts.config().settings();
        roleChange.tell(new RoleChangeCommand.Change(
                role, settings.brokerName(), masterEpoch, settings.address(), masterAddress));
    }

    private void useGroupMinimum(AgentAction.UseGroupMinimum action) {
        parts.replica().useGroupMinimum(action.minimum());
        mailbox.accept(new AgentEvent.Woken());
    }

    private void askPeer(AgentAction.AskPeer action) {
        // Later than half a lease, an answer could only come too late.
        parts.peers()
                .ask(action, brokerId, Math.max(100, parts.config().settings().leaseMs() / 2));
    }

    private void probePort(AgentAction.ProbePort action) {
        portProbes.replaceOldestIfFull(
                () -> mailbox.accept(new AgentEvent.PortProbed(action.number(), stateOfPort(action))));
    }

    private static PortState stateOfPort(AgentAction.ProbePort action) {
        try {
            return PortProbe.stateOf(HostLookup.resolve(action.address()).getFirst(), null, action.timeoutMs());
        } catch (IOException unknownHost) {
            return PortState.UNKNOWN;
        }
    }

    private void note(AgentAction.Note action) {
        String text = action.kind() + ": " + action.text();
        switch (action.kind()) {
            case PROBLEM, SWITCH_FAILED -> parts.listener().warn(text, null);
            default -> parts.listener().info(text);
        }
    }

    private void onStopped() {
        tell("none", 0, "");
        whenStopped.run();
    }

    private void carryOut(long attempt, Switch change) {
        switches.execute(() -> {
            try {
                change.run();
                mailbox.accept(new AgentEvent.SwitchDone(attempt));
            } catch (Throwable e) {
                // Errors as well: a page of the log for which the disk has no room is one. The agent must hear of it.
                parts.listener().warn("a switch failed", e);
                mailbox.accept(new AgentEvent.SwitchFailed(attempt, e.toString()));
            }
        });
    }
}
