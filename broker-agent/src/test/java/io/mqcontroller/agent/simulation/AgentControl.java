package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentCore;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.BrokerReport;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerList;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.controller.state.Candidacy;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Runs the real agent's core in a simulated broker, and carries out its actions. */
final class AgentControl implements BrokerControl {
    private static final long LONG_AGO = Long.MIN_VALUE;

    private final SimBroker broker;
    private final Simulation simulation;
    private final AgentSettings settings;
    private final AgentCore agent;
    private final AgentInterference interference;
    private final SortedMap<Long, BiConsumer<Boolean, Integer>> questions = new TreeMap<>();
    private final SortedMap<Long, Long> heartbeatsSentUs = new TreeMap<>();
    private long lastQuestion;
    private int permitEpoch;
    private long permitUntilMs = LONG_AGO;
    private int revokedEpoch;
    private int lastMasterEpoch;
    private long pauses;
    private boolean paused;
    private final SortedMap<Long, Connection> connections = new TreeMap<>();
    private long wakeMs = Long.MAX_VALUE;
    private boolean stepping;

    AgentControl(SimBroker broker, AgentSettings settings) {
        this.broker = broker;
        this.simulation = broker.simulation;
        this.settings = settings;
        agent = new AgentCore(settings);
        interference = simulation.mutant().interference();
    }

    boolean knowsAsUnmodified(long replica) {
        return ReplicaView.isUnmodified(replica, agent.replicas());
    }

    AgentStatus status() {
        return agent.status();
    }

    // ---- the agent's driver

    @Override
    public void begin() {
        String code = broker.name + ";" + simulation.time().nowUs();
        step(new AgentEvent.Started(
                broker.identity(), code, simulation.controllerNames(), ControllerList.NONE, report()));
    }

    @Override
    public void stop() {
        step(new AgentEvent.StopRequested());
    }

    @Override
    public void look() {
        BrokerReport report = report();
        simulation.invariants().onReport(broker, report, broker.nowMs());
        step(new AgentEvent.Tick(report));
    }

    @Override
    public boolean takesWrites() {
        return allowsWrites() && !paused;
    }

    @Override
    public boolean allowsWrites() {
        return permitEpoch == broker.roleEpoch()
                && permitEpoch > broker.companion().revokedEpoch()
                && broker.nowMs() < permitUntilMs;
    }

    private void step(AgentEvent event) {
        int revoked = broker.companion().revokedEpoch();
        if (revoked > revokedEpoch) {
            revokedEpoch = revoked;
            step(new AgentEvent.PermitRevoked(revoked));
        }

        if (broker.control() != this) {
            return;
        }
        if (stepping) {
            throw new AssertionError("an action of the agent led to a step at once");
        }
        stepping = true;
        simulation.countStep();
        if (!(event instanceof AgentEvent.Tick)) {
            simulation.note(broker.name, event);
        }
        for (AgentAction action : interference.step(agent, broker.nowMs(), event)) {
            simulation.note(broker.name, action);
            execute(action);
        }
        stepping = false;
        if (agent.status().state() == AgentState.MASTER) {
            lastMasterEpoch = agent.status().roleEpoch();
        }
        if (agent.status().state() == AgentState.STOPPED) {
            return;
        }
        simulation.invariants().afterStep(broker, agent.status());
        wakeWhenDue();
    }

    private void execute(AgentAction action) {
        switch (action) {
            case AgentAction.Dial dial -> dial(dial);
            case AgentAction.HangUp hangUp -> hangUp(hangUp);
            case AgentAction.Ask ask -> ask(ask);
            case AgentAction.StoreIdentity store -> storeIdentity(store);
            case AgentAction.AllowWrites allow -> allowWrites(allow);
            case AgentAction.Fence _ -> fence();
            case AgentAction.Prepare prepare -> prepare(prepare);
            case AgentAction.CancelPreparation _ -> simulation.count(Counter.PREPARATIONS_CANCELLED);
            case AgentAction.PauseWrites pause -> pauseWrites(pause);
            case AgentAction.ResumeWrites _ -> resumeWrites();
            case AgentAction.BecomeMaster promotion -> becomeMaster(promotion);
            case AgentAction.BecomeSlave demotion -> becomeSlave(demotion);
            case AgentAction.LeaveGroup _ -> leaveGroup();
            case AgentAction.FollowHaAddress follow -> followHaAddress(follow);
            case AgentAction.UseSyncStateSet set -> useSyncStateSet(set);
            case AgentAction.UseAckRule rule -> useAckRule(rule);
            case AgentAction.UseGroupMinimum minimum -> useGroupMinimum(minimum);
            case AgentAction.AskPeer question -> askPeer(question);
            case AgentAction.AnswerPeer answer -> answerPeer(answer);
            case AgentAction.ProbePort probe -> probePort(probe);
            case AgentAction.Stopped _ -> broker.endSoon();
            case AgentAction.AnnounceMaster _, AgentAction.DelayRoute _, AgentAction.Note _ -> {
                // Simulated brokers neither forward nor register, and a note is in the trace like every action.
            }
        }
    }

    private void wakeWhenDue() {
        long dueMs = agent.nextDueMs();
        if (dueMs == wakeMs || dueMs == Long.MAX_VALUE) {
            return;
        }
        wakeMs = dueMs;
        broker.after(Math.max(1, dueMs - broker.nowMs()) * 1_000, () -> {
            if (wakeMs == dueMs) {
                wakeMs = Long.MAX_VALUE;
                look();
            }
        });
    }

    private BrokerReport report() {
        return broker.report();
    }

    // ---- its controller

    private record Connection(SimNetwork.Link link, SimController controller, Session session) {}

    private final class Session implements SimController.Agent {
        private final long number;

        Session(long number) {
            this.number = number;
        }

        @Override
        public boolean isAgent() {
            return true;
        }

        @Override
        public Candidacy candidacy() {
            return broker.candidacy();
        }

        @Override
        public int minimum() {
            return broker.minimum();
        }

        @Override
        public void greeted(boolean leads, String leader) {
            step(new AgentEvent.Greeted(number, leads, leader));
        }

        @Override
        public void answered(long request, ControllerAnswer answer) {
            if (agent.status().state() == AgentState.IDENTIFIED && answer instanceof ControllerAnswer.Group reply) {
                broker.onRegistered(reply.group());
            }
            step(new AgentEvent.Answered(number, request, answer));
            Long sentUs = heartbeatsSentUs.remove(request);
            if (sentUs != null && answer instanceof ControllerAnswer.Heartbeat heartbeat && heartbeat.leaseMs() > 0) {
                onLease(sentUs, heartbeat.leaseMs());
            }
        }

        @Override
        public void pushed(GroupView view) {
            step(new AgentEvent.Pushed(number, view));
        }

        @Override
        public void lost() {
            step(new AgentEvent.ConnectionLost(number, "lost"));
        }
    }

    private void onLease(long sentUs, long grantedMs) {
        long untilMs = agent.status().leaseUntilMs();
        if (agent.status().state() == AgentState.MASTER && untilMs > broker.nowMs()) {
            simulation.invariants().onLease(broker, sentUs, grantedMs, broker.trueUs(untilMs));
        }
    }

    private void dial(AgentAction.Dial action) {
        Session dialed = new Session(action.connection());
        SimController target = simulation.controller(action.address());
        SimNetwork.Link link =
                simulation.network().dial(broker, target, made -> target.accept(made, dialed), dialed::lost);
        connections.put(action.connection(), new Connection(link, target, dialed));
    }

    private void hangUp(AgentAction.HangUp action) {
        Connection ended = connections.remove(action.connection());
        if (ended != null) {
            ended.link.close(broker);
        }
    }

    private void ask(AgentAction.Ask action) {
        Connection over = connections.get(action.connection());
        if (over == null) {
            throw new AssertionError("asks over a connection that is not there: " + action);
        }
        if (action.content() instanceof ControllerRequest.AlterSyncStateSet alter) {
            simulation.count(Counter.SETS_ASKED_FOR);
            simulation.invariants().onSetAsked(broker, alter.newSet());
            simulation.faults().onSetAsked(broker);
        } else if (action.content() instanceof ControllerRequest.Heartbeat heartbeat) {
            heartbeatsSentUs.put(action.request(), simulation.time().nowUs());
            if (heartbeat.resigns()) {
                simulation.count(Counter.RESIGNED);
            }
            if (heartbeat.resigns()
                    && heartbeat.roleEpoch() > lastMasterEpoch
                    && heartbeat.roleEpoch() == heartbeat.knownMasterEpoch()) {
                simulation
                        .invariants()
                        .onPromotionFailed(broker, broker.life(), heartbeat.roleEpoch(), simulation.virtualMs());
            }
            if (heartbeat.handOver().successor() != 0) {
                simulation.count(Counter.SUCCESSORS_NAMED);
                simulation
                        .invariants()
                        .onSuccessorNamed(
                                broker,
                                heartbeat.roleEpoch(),
                                heartbeat.handOver().successor());
            }
            if (heartbeat.handOver().to() != 0) {
                long to = heartbeat.handOver().to();
                simulation.invariants().onHandedOver(broker, heartbeat.roleEpoch(), to);
                broker.metadata().onHandedOver(to);
            }
        }
        over.link.send(
                broker,
                () -> over.controller.request(
                        over.link, over.session, broker.group(), action.request(), action.content()));
    }

    // ---- its peers

    private void askPeer(AgentAction.AskPeer action) {
        SimBroker peer = simulation.broker(action.address());
        long master = broker.brokerId();
        int ofLife = broker.life();
        simulation.network().send(broker, peer, () -> {
            if (peer.control() instanceof AgentControl other) {
                other.onAsked(this, ofLife, action, master);
            }
        });
        broker.after(settings.leaseMs() / 2 * 1_000, () -> step(new AgentEvent.PeerSilent(action.question())));
    }

    private void onAsked(AgentControl from, int fromLife, AgentAction.AskPeer ask, long master) {
        long question = ++lastQuestion;
        questions.put(
                question,
                (confirms, known) -> simulation.network().send(broker, from.broker, () -> {
                    if (from.broker.life() == fromLife) {
                        from.step(new AgentEvent.PeerAnswered(ask.question(), confirms, known));
                    }
                }));
        step(new AgentEvent.PeerAsked(
                question, master, ask.masterEpoch(), ask.brokerId(), ask.leaseMs(), ask.ackRule()));
    }

    /** A push arrives over the newest connection, however old its view is. */
    void receivePush(GroupView view) {
        step(new AgentEvent.Pushed(connections.lastKey(), view));
    }

    /** A client of the broker poses as the master of this epoch. */
    void claimEpoch(int epoch, long leaseMs) {
        questions.put(++lastQuestion, (confirms, known) -> {});
        step(new AgentEvent.PeerAsked(lastQuestion, 99, epoch, broker.brokerId(), leaseMs, AckRule.WEAKER));
    }

    private void answerPeer(AgentAction.AnswerPeer action) {
        if (action.confirmed()) {
            simulation.count(Counter.PEERS_CONFIRMED);
        }
        questions.remove(action.question()).accept(action.confirmed(), action.knownMasterEpoch());
    }

    private void probePort(AgentAction.ProbePort action) {
        simulation
                .network()
                .probePort(
                        broker,
                        simulation.broker(action.address()),
                        action.timeoutMs(),
                        state -> step(new AgentEvent.PortProbed(action.number(), state)));
    }

    // ---- its broker

    private void storeIdentity(AgentAction.StoreIdentity action) {
        broker.after(broker.chance.between(100, 3_000), () -> {
            if (broker.chance.permille(simulation.isHealed() ? 0 : 50)) {
                step(new AgentEvent.IdentityNotStored("disk full"));
            } else {
                broker.keep(action.identity());
                step(new AgentEvent.IdentityStored());
            }
        });
    }

    private void allowWrites(AgentAction.AllowWrites action) {
        permitEpoch = action.masterEpoch();
        permitUntilMs = action.untilMs();
    }

    private void fence() {
        permitUntilMs = LONG_AGO;
        simulation.count(Counter.FENCED);
    }

    /** Under random faults some preparations fail, and some outlast every limit. A cancelled one still responds. */
    private void prepare(AgentAction.Prepare action) {
        boolean troubled = !simulation.isHealed()
                && simulation.plan().switchOverEveryMs() + simulation.plan().stopEveryMs() > 0
                && broker.chance.permille(300);
        String failure = troubled && broker.chance.permille(500) ? "by the plan" : "";
        broker.after(broker.chance.between(100, troubled && failure.isEmpty() ? 10_000_000 : 100_000), () -> {
            simulation.count(Counter.PREPARED);
            broker.metadata().handOver();
            step(new AgentEvent.Prepared(action.number(), failure));
        });
    }

    /** A write that has looked before may come a little later. */
    private void pauseWrites(AgentAction.PauseWrites action) {
        simulation.count(Counter.WRITES_PAUSED);
        long pause = ++pauses;
        long lastWriteUs = broker.chance.between(1, 2_000);
        broker.after(lastWriteUs, () -> paused |= pauses == pause);
        broker.after(lastWriteUs + 1, () -> {
            broker.metadata().handOver();
            step(new AgentEvent.WritesPaused(action.number()));
        });
    }

    private void resumeWrites() {
        pauses++;
        paused = false;
    }

    private void becomeMaster(AgentAction.BecomeMaster action) {
        simulation.invariants().onPromotionBegun(broker);
        broker.admission().onPromotion(broker.nowMs());
        broker.becomeMaster(
                action.masterEpoch(), action.syncStateSet().members(), done -> switched(action.attempt(), done));
    }

    private void becomeSlave(AgentAction.BecomeSlave action) {
        // A master without an agent does not tell its HA address: it is found out over the master's own.
        String from = simulation.broker(action.address()).hasAgent() ? action.haAddress() : action.address();
        broker.admission().onDemotion();
        broker.becomeSlave(action.masterEpoch(), from, done -> switched(action.attempt(), done));
    }

    private void leaveGroup() {
        broker.admission().onDemotion();
        broker.leaveGroup();
    }

    private void switched(long attempt, boolean done) {
        step(done ? new AgentEvent.SwitchDone(attempt) : new AgentEvent.SwitchFailed(attempt, "by the plan"));
    }

    private void followHaAddress(AgentAction.FollowHaAddress action) {
        if (broker.isSlave() && !action.haAddress().isEmpty()) {
            broker.replication().follow(action.haAddress());
        }
    }

    private void useSyncStateSet(AgentAction.UseSyncStateSet action) {
        if (broker.isMaster() && action.masterEpoch() == broker.roleEpoch()) {
            broker.writes().withhold(action.withholds());
            broker.writes().acknowledgeBy(action.acking(), action.counted());
            broker.metadata().ledger().settle();
            broker.admission().onSyncStateSet(broker.writes().commitRule().hasMinimum(), broker.nowMs());
            simulation.invariants().onSetConfirmed(broker, broker.roleEpoch(), action.confirmed());
            // What waits may be acknowledged now; not from within a step of the agent.
            broker.after(0, broker.writes()::acknowledge);
        }
    }

    private void useAckRule(AgentAction.UseAckRule action) {
        broker.writes().use(action.rule());
        broker.after(0, broker.writes()::acknowledge);
    }

    private void useGroupMinimum(AgentAction.UseGroupMinimum action) {
        if (simulation.plan().minimumFollowsTheGroup()) {
            broker.setMinimum(action.minimum());
            broker.after(0, broker::onSlaves);
        }
    }
}
