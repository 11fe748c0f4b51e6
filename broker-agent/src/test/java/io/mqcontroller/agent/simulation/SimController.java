package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.GroupRef;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.RoleNotifier;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.loop.ControllerCore;
import io.mqcontroller.controller.loop.ControllerEvent;
import io.mqcontroller.controller.loop.LoopService;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.mastership.LeaseSettings;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.controller.replication.RecordCodec;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Effect;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.Event;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.ProposalId;
import io.mqcontroller.raft.core.RaftCore;
import io.mqcontroller.raft.core.RaftSettings;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.node.ProposalResult;
import io.mqcontroller.raft.node.ReadResult;
import io.mqcontroller.raft.simulation.Chance;
import io.mqcontroller.shared.net.PortState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A simulated controller: real Raft and the real loop's core, with what carries out their effects. */
final class SimController extends SimProcess
        implements Consensus, LoopService.EventQueue, RoleNotifier, ControllerObserver {

    /** Small enough that a snapshot takes several. */
    private static final int SNAPSHOT_CHUNK_BYTES = 300;

    /** Few enough that events are displaced. */
    private static final int KEPT_EVENTS = 12;

    private final NodeId id;
    private final SortedMap<NodeId, SimController> members;
    private final RaftSettings raftSettings;
    private final SimDisk disk = new SimDisk();
    private final Deque<Event> forRaft = new ArrayDeque<>();
    private final Deque<ControllerEvent> forLoop = new ArrayDeque<>();
    private final SortedMap<Long, Long> proposals = new TreeMap<>();
    private final SortedMap<Long, SimNetwork.Link> sessions = new TreeMap<>();
    private final SortedMap<Long, Agent> agents = new TreeMap<>();
    private final SortedMap<Long, WireConnection> wires = new TreeMap<>();
    /** Connections of agents that were sent NOT_LEADER, as {@code AgentConnection} notes them. */
    private final List<SimNetwork.Link> redirected = new ArrayList<>();

    private LeaseSettings lease;
    private RaftCore raft;
    private ControllerCore loop;
    private EventHistory history;
    private ControllerService service;
    private long lastProposal;
    private long lastConnection;
    private boolean leadershipLost;
    private boolean working;
    private boolean raftStalled;
    private boolean postponesMarks;

    /** Receives what the controller sends to a broker over a connection. */
    interface Agent {
        /** Whether an agent speaks, and not RocketMQ's own replicas manager. */
        boolean isAgent();

        default Candidacy candidacy() {
            return Candidacy.UNKNOWN;
        }

        /** The {@code minInSyncReplicas} that the broker enforces. */
        default int minimum() {
            return 1;
        }

        void greeted(boolean leads, String leader);

        void answered(long request, ControllerAnswer answer);

        void pushed(GroupView view);

        void lost();
    }

    SimController(
            Simulation simulation,
            NodeId id,
            SortedMap<NodeId, SimController> members,
            List<NodeId> ids,
            Chance chance) {
        super(simulation, id.value(), chance);
        this.id = id;
        this.members = members;
        long electionTimeoutMs = simulation.plan().electionTimeoutMs();
        RaftSettings sound = RaftSettings.defaults(id, ids, electionTimeoutMs);
        raftSettings = sound.withPace(electionTimeoutMs / 6, electionTimeoutMs / 12)
                .withSnapshots(
                        simulation.plan().snapshotEntries(),
                        Long.MAX_VALUE,
                        simulation.plan().snapshotEntries() / 4,
                        SNAPSHOT_CHUNK_BYTES);
    }

    // ---- life

    @Override
    void begin() {
        lease = simulation.plan().leasesDiffer()
                ? new LeaseSettings(chance.oneOf(1_000L, 2_000L, 5_000L))
                : LeaseSettings.DEFAULT;
        raft = new RaftCore(raftSettings, disk.recover(), chance.forCore());
        history = new EventHistory(simulation.writesNotes() ? KEPT_EVENTS : 0);
        loop = new ControllerCore(
                simulation
                        .mutant()
                        .controllerSettings(ControllerSettings.DEFAULT
                                .with(Settings.MASTER_LEASE, lease.leaseMs())
                                .with(Settings.RESTART_ELECTION_WAIT_MS, StoreLosses.WAIT_MS)
                                .with(Settings.ZONES, simulation.deployment().controllerZones())
                                // A backoff would avoid the early elections that race with leases.
                                .with(Settings.MAX_FLAPPING_BACKOFF_MS, 0L)),
                this,
                simulation.mutant().electsFromOutside() || simulation.plan().unclean()
                        ? new UncleanPolicy()
                        : new InSyncFirstPolicy(),
                this,
                this,
                history,
                this::nowMs);
        service = new LoopService(this);
        tick();
    }

    @Override
    void end() {
        disk.crash();
        forRaft.clear();
        forLoop.clear();
        proposals.clear();
        sessions.clear();
        agents.clear();
        wires.clear();
        redirected.clear();
        working = false;
        raftStalled = false;
        leadershipLost = false;
    }

    SimDisk backUp() {
        SimDisk backup = new SimDisk();
        backup.copyFrom(disk);
        return backup;
    }

    /** Ends the process, and puts its machine back to a backup. */
    void restore(SimDisk backup) {
        crash();
        disk.copyFrom(backup);
    }

    /** Keeps the leader from updating its log marks periodically. */
    void postponeMarks() {
        postponesMarks = true;
    }

    void transferLeadership(SimController target) {
        simulation.note(name, "transfers leadership to " + target.name);
        forRaft.add(new Event.TransferLeadership(Optional.of(target.id)));
        work();
    }

    /** Raft's thread is held up for a while, and the loop's is not. */
    void stallRaft(long forUs) {
        raftStalled = true;
        after(forUs, () -> {
            raftStalled = false;
            work();
        });
    }

    private void tick() {
        if (!raftStalled) {
            forRaft.add(new Event.Tick());
        }
        work();
        after(raftSettings.tickMs() * 1_000, this::tick);
    }

    /** Lets both cores take in what waits for them, in turn, until nothing does. */
    private void work() {
        if (working) {
            return;
        }
        working = true;
        do {
            if (!forRaft.isEmpty() && !raftStalled) {
                List<Event> events = new ArrayList<>(forRaft);
                forRaft.clear();
                simulation.countStep();
                raft.step(nowMs(), events).forEach(this::execute);
                settle();
            }
            turn();
        } while (!forRaft.isEmpty() && !raftStalled || !forLoop.isEmpty());
        working = false;
    }

    /** What was committed is taken in entry by entry, so that the rules see each state. */
    private void turn() {
        List<ControllerEvent> events = new ArrayList<>();
        while (!forLoop.isEmpty()) {
            ControllerEvent next = forLoop.remove();
            events.add(next);
            if (next instanceof ControllerEvent.Committed || next instanceof ControllerEvent.Restore) {
                break;
            }
        }
        boolean restores = events.stream().anyMatch(ControllerEvent.Restore.class::isInstance);
        ReplicatedState before = loop.state();
        simulation.countStep();
        if (postponesMarks) {
            Reflection.setField(
                    Reflection.field(Reflection.field(loop, "heartbeats"), "marks"), "dueMs", nowMs() + 3_600_000);
        }
        if (simulation.mutant().relaysAgents()) {
            new AgentRelay(loop).turn(nowMs(), events);
        } else {
            loop.turn(nowMs(), events);
        }
        simulation.mutant().afterTurn(loop, events);
        if (simulation.writesNotes()
                && (restores || events.stream().anyMatch(ControllerEvent.Committed.class::isInstance))) {
            simulation.compare(name, history.changedAfter(-1));
        }
        if (loop.state() != before) {
            // From one state to the next of a snapshot there is more than one step.
            simulation
                    .invariants()
                    .onReplayed(
                            name,
                            life(),
                            restores ? ClusterMetadata.EMPTY : before.metadata(),
                            loop.state().metadata());
        }
    }

    private void settle() {
        if (leadershipLost) {
            leadershipLost = false;
            proposals
                    .values()
                    .forEach(number ->
                            forLoop.add(new ControllerEvent.ProposalSettled(number, new ProposalResult.Unknown())));
            proposals.clear();
        }
    }

    // ---- the loop's way to Raft

    @Override
    public NodeId self() {
        return id;
    }

    @Override
    public void propose(long proposal, Bytes command) {
        if (RecordCodec.decode(command).sequence() == 0) {
            if (!simulation.writesNotes()) {
                return;
            }
            simulation.count(Counter.ENTRIES_OF_NOTES);
        }
        ProposalId proposalId = new ProposalId(life() * 1_000L + 1 + id.hashCode() % 7, ++lastProposal);
        proposals.put(proposalId.sequence(), proposal);
        forRaft.add(new Event.Proposed(proposalId, command));
    }

    @Override
    public void read(long read) {
        if (simulation.mutant().provesNothing()) {
            forLoop.add(new ControllerEvent.ReadSettled(read, new ReadResult.Ready(0)));
        } else {
            forRaft.add(new Event.ReadRequested(read));
        }
    }

    @Override
    public List<Quorum.Voter> voters() {
        RaftStatus status = raft.status();
        return Consensus.votersOf(
                status.configuration(),
                status.available(nowMs(), raftSettings.timing()),
                voter -> List.of(simulation.deployment().reportedHostOf(voter.value())));
    }

    @Override
    public Optional<RaftStatus> status() {
        return Optional.of(raft.status());
    }

    @Override
    public void transferLeadership(NodeId to) {
        simulation.note(name, "is drained, and transfers leadership to " + to.value());
        forRaft.add(new Event.TransferLeadership(Optional.of(to)));
    }

    @Override
    public int commonFormat() {
        // Brokers with their own minimum ignore its record, which would only shift the random delays of recorded seeds.
        return simulation.hasNewestFormat()
                        || (simulation.plan().minimumFollowsTheGroup()
                                && simulation.mutant().recordsGroupMinimum())
                ? Release.NEWEST_FORMAT
                : Release.OLDEST_PEER_FORMAT;
    }

    @Override
    public void sendApplication(NodeId to, Bytes payload) {
        SimController target = members.get(to);
        simulation.network().send(this, target, () -> {
            target.forLoop.add(new ControllerEvent.Relayed(id, payload));
            target.work();
        });
    }

    // ---- Raft's effects

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Persist write -> persist(write);
            case Effect.Send send -> send(send);
            case Effect.Apply apply -> apply(apply);
            case Effect.ProposalRejected rejected -> rejectProposal(rejected);
            case Effect.ReadReady ready ->
                forLoop.add(new ControllerEvent.ReadSettled(ready.readId(), new ReadResult.Ready(ready.readIndex())));
            case Effect.ReadRejected rejected ->
                forLoop.add(new ControllerEvent.ReadSettled(
                        rejected.readId(), new ReadResult.NotLeader(rejected.leader())));
            case Effect.RoleChanged change -> roleChanged(change);
            case Effect.LeaderReady ready -> leaderReady(ready);
            case Effect.ConfigurationChanged _ -> {
                // The same members from first to last.
            }
            case Effect.MembershipChanged _ -> throw new AssertionError("nobody asked for other members");
            case Effect.MembershipChangeRejected _ -> throw new AssertionError("nobody asked for other members");
            case Effect.TakeSnapshot snapshot -> takeSnapshot(snapshot);
            case Effect.CompactLog compaction -> disk.compactThrough(compaction.throughIndex());
            case Effect.ReadSnapshotChunk chunk -> readSnapshotChunk(chunk);
            case Effect.WriteSnapshotChunk chunk -> writeSnapshotChunk(chunk);
            case Effect.RestoreStateMachine restore -> restoreStateMachine(restore);
            case Effect.PeerDistrusted _ -> {}
            case Effect.ProbePeer probe -> probePeer(probe, 2);
        }
    }

    private void probePeer(Effect.ProbePeer probe, int attempts) {
        long timeoutMs = probe.timeoutMs() + 4 * simulation.plan().minDelayUs() / 1_000;
        simulation.network().probePort(this, members.get(probe.peer()), timeoutMs, state -> {
            if (state == PortState.UNREACHABLE && attempts > 1) {
                probePeer(probe, attempts - 1);
            } else if (state != PortState.OPEN) {
                forRaft.add(new Event.PeerGone(probe.peer()));
                work();
            }
        });
    }

    private void persist(Effect.Persist effect) {
        disk.write(effect);
        syncLater();
    }

    private void syncLater() {
        after(chance.between(100, 5_000), () -> {
            forRaft.add(disk.sync());
            work();
        });
    }

    private void send(Effect.Send effect) {
        SimController target = members.get(effect.to());
        simulation.network().send(this, target, () -> {
            target.forRaft.add(new Event.Received(id, effect.message()));
            target.work();
        });
    }

    private void apply(Effect.Apply effect) {
        for (Entry entry : effect.entries()) {
            if (entry.kind() == EntryKind.COMMAND && !effect.duplicates().contains(entry.index())) {
                forLoop.add(new ControllerEvent.Committed(List.of(entry)));
            }
            if (entry.proposal().clientId() == clientId()) {
                Long number = proposals.remove(entry.proposal().sequence());
                if (number != null) {
                    forLoop.add(new ControllerEvent.ProposalSettled(number, new ProposalResult.Done(entry.position())));
                }
            }
        }
    }

    private long clientId() {
        return life() * 1_000L + 1 + id.hashCode() % 7;
    }

    private void rejectProposal(Effect.ProposalRejected effect) {
        Long number = proposals.remove(effect.id().sequence());
        if (number != null) {
            forLoop.add(new ControllerEvent.ProposalSettled(
                    number, new ProposalResult.NotDone(effect.rejection(), effect.leader())));
        }
    }

    private void roleChanged(Effect.RoleChanged effect) {
        if (effect.role() != RoleName.LEADER) {
            leadershipLost = true;
            forLoop.add(new ControllerEvent.Following(effect.term(), effect.leader()));
        }
    }

    private void leaderReady(Effect.LeaderReady effect) {
        simulation.note(name, "leads term " + effect.term());
        simulation.count(Counter.LEADERS);
        forLoop.add(new ControllerEvent.Leading(effect.term()));
    }

    private void takeSnapshot(Effect.TakeSnapshot effect) {
        simulation.count(Counter.SNAPSHOTS_TAKEN);
        forLoop.add(new ControllerEvent.Capture(state -> {
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            try {
                state.writeTo(content);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            disk.writeSnapshot(effect, content.toByteArray());
            syncLater();
        }));
    }

    private void readSnapshotChunk(Effect.ReadSnapshotChunk effect) {
        after(chance.between(100, 1_000), () -> {
            forRaft.add(disk.readChunk(effect));
            work();
        });
    }

    private void writeSnapshotChunk(Effect.WriteSnapshotChunk effect) {
        disk.writeChunk(effect);
        syncLater();
    }

    private void restoreStateMachine(Effect.RestoreStateMachine effect) {
        simulation.count(Counter.SNAPSHOTS_RESTORED);
        byte[] state = disk.stateOf(effect.snapshot());
        forLoop.add(new ControllerEvent.Restore(new ByteArrayInputStream(state), error -> {
            if (error != null) {
                throw new AssertionError(name + " can't read its own snapshot", error);
            }
        }));
    }

    // ---- agents

    /** A connection of an agent, which has said hello. */
    void accept(SimNetwork.Link link, Agent agent) {
        long number = ++lastConnection;
        sessions.put(number, link);
        agents.put(number, agent);
        link.onOtherLost(() -> closed(number));
        boolean leads = raft.status().role() == RoleName.LEADER && raft.status().ready();
        String leader = raft.status().leader().map(NodeId::value).orElse("");
        link.send(this, () -> agent.greeted(leads, leader));
    }

    private void closed(long number) {
        SimNetwork.Link link = sessions.remove(number);
        agents.remove(number);
        wires.remove(number);
        if (redirected.removeIf(link::equals) && !simulation.mutant().relaysAgents()) {
            service.connectionGivenUp(new ConnectionId(number));
        } else {
            service.connectionClosed(new ConnectionId(number));
        }
    }

    /** A request over this connection. */
    void request(SimNetwork.Link link, Agent agent, GroupKey group, long request, ControllerRequest content) {
        long number = 0;
        for (long session : sessions.keySet()) {
            if (sessions.get(session) == link) {
                number = session;
            }
        }
        if (number == 0) {
            return;
        }
        Consumer<ControllerAnswer> answer = value -> {
            if (agent.isAgent()
                    && value instanceof ControllerAnswer.NotDone notDone
                    && notDone.reason() == ControllerAnswer.Reason.NOT_LEADER) {
                redirected.add(link);
            }
            link.send(this, () -> agent.answered(request, value));
        };
        wires.computeIfAbsent(
                        number,
                        session -> new WireConnection(service, group, new ConnectionId(session), agent, simulation))
                .serve(content, answer);
    }

    /** The companion of a broker that was master under this epoch says that it has ended. */
    void brokerEnded(GroupKey group, long brokerId, int epoch) {
        service.brokerEnded(
                new ControllerService.BrokerEnded(group, new BrokerId(brokerId), epoch, OptionalLong.empty()));
    }

    ControllerService service() {
        return service;
    }

    /** An operator designates the master of a group. */
    void designate(GroupKey group, long brokerId) {
        GroupRef ref = new GroupRef(Optional.of(group.cluster()), group.brokerName(), new ConnectionId(0));
        service.electMaster(new ControllerService.ElectMaster(ref, Optional.of(new BrokerId(brokerId)), true));
    }

    /** An operator wants a planned switch-over. */
    void switchOver(GroupKey group, long brokerId, long limitMs, long maxLag) {
        GroupRef ref = new GroupRef(Optional.of(group.cluster()), group.brokerName(), new ConnectionId(0));
        service.switchOver(new ControllerService.SwitchOver(ref, new BrokerId(brokerId), limitMs, maxLag, false))
                .whenComplete((reply, failed) -> {
                    simulation.note(name, "switch-over of " + group + " to " + brokerId + ": " + reply);
                    if (reply instanceof Reply.Done<ControllerService.Elected> done
                            && done.value().changed()) {
                        simulation.count(Counter.SWITCHED_OVER);
                    } else if (reply instanceof Reply.Refused<?>) {
                        simulation.count(Counter.SWITCH_OVERS_GIVEN_UP);
                    }
                });
    }

    @Override
    public boolean offer(ControllerEvent event, String what) {
        put(event);
        return true;
    }

    @Override
    public void put(ControllerEvent event) {
        forLoop.add(event);
        work();
    }

    @Override
    public void notifyAgent(ConnectionId connection, RoleView view) {
        SimNetwork.Link link = sessions.get(connection.value());
        Agent agent = agents.get(connection.value());
        if (link != null) {
            GroupView told = WireConnection.view(view);
            link.send(this, () -> agent.pushed(told));
        }
    }

    @Override
    public void notifyLeader(NodeId leader) {
        for (long number : List.copyOf(sessions.keySet())) {
            Agent agent = agents.get(number);
            if (agent.isAgent()) {
                sessions.get(number).send(this, () -> agent.greeted(leader.equals(id), leader.value()));
            }
        }
    }

    @Override
    public void notifyRole(String address, BrokerGroup group) {
        GroupView told = WireConnection.view(group);
        SimBroker broker = simulation.broker(address);
        simulation.network().send(this, broker, () -> {
            if (broker.control() instanceof RocketMqControl control) {
                control.told(told);
            }
        });
    }

    @Override
    public void onElection(GroupKey group, ElectionReason reason, Optional<BrokerId> master, boolean unclean) {
        simulation.invariants().onElected(group, reason);
        simulation.count(Counter.ELECTIONS);
        if (unclean) {
            simulation.count(Counter.ELECTIONS_UNCLEAN);
        }
        if (reason == ElectionReason.MASTER_UNFIT) {
            simulation.count(Counter.UNFIT_REPLACED);
        }
        simulation.note(name, "elected " + master + " in " + group + ": " + reason);
    }

    @Override
    public void onElectionHeldUp(GroupKey group, long ms) {
        simulation.count(Counter.ELECTIONS_HELD_UP);
        simulation.note(name, "holds up the election in " + group + " for " + ms + " ms");
    }

    @Override
    public void onTaskFailed(String task, Throwable error) {
        throw new AssertionError(name + " failed in " + task, error);
    }

    /** The groups as this controller has them, committed. */
    Optional<BrokerGroup> group(GroupKey key) {
        return loop.state().metadata().group(key);
    }

    boolean considersDead(SimBroker broker) {
        ReplicaLiveness liveness = (ReplicaLiveness) Reflection.field(loop, "liveness");
        return !liveness.isAlive(broker.group(), new BrokerId(broker.brokerId()));
    }

    boolean isReadyLeader() {
        return isRunning()
                && !isPaused()
                && raft.status().role() == RoleName.LEADER
                && raft.status().ready();
    }
}
