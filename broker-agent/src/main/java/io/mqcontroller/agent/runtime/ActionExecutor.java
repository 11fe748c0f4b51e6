package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.spi.AgentListener;
import io.mqcontroller.agent.spi.BrokerReplica;
import io.mqcontroller.agent.spi.MasterRole;
import io.mqcontroller.agent.spi.SlaveRole;
import io.mqcontroller.agent.spi.WritePermit;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/** Carries out the core's actions. All methods of {@code Executor} run on the agent's thread; none waits. */
final class ActionExecutor implements AgentAction.Executor {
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
    private final PortProbe portProbe = new PortProbe();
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

    @Override
    public void dial(AgentAction.Dial action) {
        parts.controller().dial(action);
    }

    @Override
    public void hangUp(AgentAction.HangUp action) {
        parts.controller().hangUp(action);
    }

    @Override
    public void ask(AgentAction.Ask action) {
        parts.controller().ask(action);
    }

    @Override
    public void storeIdentity(AgentAction.StoreIdentity action) {
        identityWrites.offer(() -> {
            try {
                identityFile.store(action.identity());
                mailbox.accept(new AgentEvent.IdentityStored());
            } catch (IOException e) {
                mailbox.accept(new AgentEvent.IdentityNotStored(e.toString()));
            }
        });
    }

    @Override
    public void allowWrites(AgentAction.AllowWrites action) {
        if (action.untilMs() == Long.MAX_VALUE) {
            parts.permit().grantWithoutEnd(action.masterEpoch());
        } else {
            parts.permit().grant(action.masterEpoch(), parts.clock().nanosAt(action.untilMs()));
        }
    }

    @Override
    public void fence(AgentAction.Fence action) {
        parts.permit().revoke();
    }

    @Override
    public void prepare(AgentAction.Prepare action) {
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

    @Override
    public void cancelPreparation(AgentAction.CancelPreparation action) {
        preparation.cancel(false);
    }

    @Override
    public void announceMaster(AgentAction.AnnounceMaster action) {
        parts.replica().onMasterKnown(action.address());
    }

    @Override
    public void pauseWrites(AgentAction.PauseWrites action) {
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

    @Override
    public void resumeWrites(AgentAction.ResumeWrites action) {
        parts.permit().resume();
    }

    @Override
    public void becomeMaster(AgentAction.BecomeMaster action) {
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

    @Override
    public void becomeSlave(AgentAction.BecomeSlave action) {
        SlaveRole role =
                new SlaveRole(brokerId, action.masterEpoch(), action.master(), action.address(), action.haAddress());
        carryOut(action.attempt(), () -> {
            parts.probe().onDemotion();
            parts.replica().becomeSlave(role);
            tell("slave", role.epoch(), role.masterAddress());
        });
    }

    @Override
    public void leaveGroup(AgentAction.LeaveGroup action) {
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

    @Override
    public void followHaAddress(AgentAction.FollowHaAddress action) {
        parts.replica().followHaAddress(action.haAddress());
    }

    @Override
    public void useSyncStateSet(AgentAction.UseSyncStateSet action) {
        parts.replica().acknowledgeBy(action.acking(), action.counted(), action.withholds());
    }

    @Override
    public void useAckRule(AgentAction.UseAckRule action) {
        parts.replica().useAckRule(action.rule());
    }

    @Override
    public void useGroupMinimum(AgentAction.UseGroupMinimum action) {
        parts.replica().useGroupMinimum(action.minimum());
        mailbox.accept(new AgentEvent.Woken());
    }

    @Override
    public void askPeer(AgentAction.AskPeer action) {
        // Later than half a lease, an answer could only come too late.
        parts.peers()
                .ask(action, brokerId, Math.max(100, parts.config().settings().leaseMs() / 2));
    }

    @Override
    public void answerPeer(AgentAction.AnswerPeer action) {
        parts.peers().answer(action);
    }

    @Override
    public void probePort(AgentAction.ProbePort action) {
        portProbe.probe(action.address(), state -> mailbox.accept(new AgentEvent.PortProbed(action.number(), state)));
    }

    @Override
    public void note(AgentAction.Note action) {
        String text = action.kind() + ": " + action.text();
        switch (action.kind()) {
            case PROBLEM, SWITCH_FAILED -> parts.listener().warn(text, null);
            default -> parts.listener().info(text);
        }
    }

    @Override
    public void stopped(AgentAction.Stopped action) {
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
