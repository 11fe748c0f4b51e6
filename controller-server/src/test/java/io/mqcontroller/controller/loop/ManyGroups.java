package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.AlterSyncStateSet;
import io.mqcontroller.controller.api.ControllerService.ApplyBrokerId;
import io.mqcontroller.controller.api.ControllerService.BrokerEnded;
import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.GroupRef;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.SlaveStatus;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.ProposalId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.node.ProposalResult;
import io.mqcontroller.raft.node.ReadResult;
import io.mqcontroller.raft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Simulates a leader with many groups of two replicas with agents. The network is left out; the real {@link ControllerCore}
 * does all its work, and the virtual time goes on by the CPU time that it takes, so a core that can't keep up falls behind
 * as a real one would.
 */
final class ManyGroups {
    static final int REPLICAS = 2;
    /** As agents do by default. */
    static final long BEAT_MS = 500;

    private static final long LEASE_BEATS = 4;
    private static final long STEP_MS = 10;
    private static final long COMMIT_MS = 2;
    private static final NodeId SELF = new NodeId("n0");
    private static final String CLUSTER = "cluster";

    final int groups;
    int elections;
    private final Raft raft = new Raft();
    private final CollectorCpu collector = new CollectorCpu();
    private final BitSet dead = new BitSet();
    private final long beatMs;
    private final ControllerSettings settings;
    private ControllerCore core;
    private boolean registering;
    private long beats;
    private long workNanos;
    private long bytes;
    private long nowMs = 1_000_000;
    private long beatenUntilMs = nowMs;

    ManyGroups(int groups) {
        this(groups, BEAT_MS);
    }

    /** @param beatMs from one heartbeat of an agent to its next; a lease lasts for four */
    ManyGroups(int groups, long beatMs) {
        this.groups = groups;
        this.beatMs = beatMs;

        settings = ControllerSettings.DEFAULT.with(Settings.MASTER_LEASE, LEASE_BEATS * beatMs);
        core = newCore();
        dead.set(0, groups * REPLICAS);
        deliver(List.of(new ControllerEvent.Leading(1)));
    }

    /** Commits everything after a while, and keeps no log. */
    private static final class Raft implements Consensus {
        private final List<ControllerEvent> settled = new ArrayList<>();
        private long term = 1;
        private long index;
        private long chain = Entry.CHAIN_START;

        @Override
        public NodeId self() {
            return SELF;
        }

        @Override
        public void propose(long proposal, Bytes command) {
            Entry entry =
                    Entry.create(chain, new LogPosition(term, ++index), EntryKind.COMMAND, ProposalId.NONE, command);
            chain = entry.chain();
            settled.add(new ControllerEvent.Committed(List.of(entry)));
            settled.add(new ControllerEvent.ProposalSettled(proposal, new ProposalResult.Done(entry.position())));
        }

        @Override
        public void read(long read) {
            settled.add(new ControllerEvent.ReadSettled(read, new ReadResult.Ready(index)));
        }

        @Override
        public List<Quorum.Voter> voters() {
            return Consensus.votersOf(
                    Configuration.ofVoters(List.of(self())), List.of(self()), _ -> List.of("10.255.0.1"));
        }

        @Override
        public Optional<RaftStatus> status() {
            return Optional.empty();
        }

        @Override
        public void transferLeadership(NodeId to) {}

        @Override
        public int commonFormat() {
            return Release.NEWEST_FORMAT;
        }

        @Override
        public void sendApplication(NodeId to, Bytes payload) {}

        List<ControllerEvent> take() {
            List<ControllerEvent> taken = List.copyOf(settled);
            settled.clear();
            return taken;
        }
    }

    private ControllerCore newCore() {
        ControllerObserver counting = new ControllerObserver() {
            @Override
            public void onElection(GroupKey group, ElectionReason reason, Optional<BrokerId> master, boolean unclean) {
                elections++;
            }
        };
        return new ControllerCore(
                settings,
                raft,
                new InSyncFirstPolicy(),
                (address, group) -> {},
                counting,
                new EventHistory(2_000),
                () -> 1);
    }

    /** Makes all groups: replica 1 is the master, and both are in the SyncStateSet. Time stands still meanwhile. */
    void register() {
        registering = true;
        for (int id = 1; id <= REPLICAS; id++) {
            for (int group = 0; group < groups; group += 1_000) {
                registerSome(group, Math.min(groups, group + 1_000), id);
            }
        }
        List<ControllerEvent> changes = new ArrayList<>();
        for (int group = 0; group < groups; group++) {
            BrokerGroup now = group(group);
            changes.add(ask(
                    RequestHandler::alterSyncStateSet,
                    new AlterSyncStateSet(
                            new GroupRef(Optional.of(CLUSTER), name(group), connection(group, 1)),
                            now.master().orElseThrow(),
                            now.masterEpoch(),
                            CoreHarness.ids(1, 2),
                            now.syncStateSet().epoch())));
            if (changes.size() == 1_000 || group == groups - 1) {
                deliver(changes);
                changes.clear();
            }
        }
        registering = false;
    }

    private void registerSome(int from, int to, int id) {
        List<ControllerEvent> applied = new ArrayList<>();
        List<ControllerEvent> registered = new ArrayList<>();
        List<ControllerEvent> elected = new ArrayList<>();
        for (int group = from; group < to; group++) {
            ConnectionId connection = connection(group, id);
            String address = address(group, id);
            applied.add(ask(
                    RequestHandler::applyBrokerId,
                    new ApplyBrokerId(key(group), new BrokerId(id), address + ";1", connection)));
            registered.add(ask(
                    RequestHandler::register,
                    new Register(key(group), new BrokerId(id), address, "ha-" + address, true, connection)));
            if (id == 1) {
                GroupRef ref = new GroupRef(Optional.of(CLUSTER), name(group), connection);
                elected.add(
                        ask(RequestHandler::electMaster, new ElectMaster(ref, Optional.of(new BrokerId(id)), false)));
            }
            dead.clear(group * REPLICAS + id - 1);
        }
        deliver(applied);
        deliver(registered);
        List<ControllerEvent> first = new ArrayList<>();
        for (int group = from; group < to; group++) {
            first.add(ask(RequestHandler::agentHeartbeat, heartbeat(group, id)));
        }
        deliver(first);
        deliver(elected);
    }

    private static <Q, T> ControllerEvent ask(ControllerEvent.UseCase<Q, T> useCase, Q request) {
        return new ControllerEvent.Ask<>(useCase, request, (Reply<T> reply) -> {
            if (!(reply instanceof Reply.Done<T>)) {
                throw new IllegalStateException(request + ": " + reply);
            }
        });
    }

    /** Lets time pass; each living agent sends its heartbeats. */
    void pass(long ms) {
        long endMs = nowMs + ms;
        while (nowMs < endMs) {
            nowMs += STEP_MS;
            beat();
        }
    }

    /** Sends the heartbeats that have become due. Those of all agents are spread evenly. */
    private void beat() {
        long agents = (long) groups * REPLICAS;
        long from = beatenUntilMs * agents / beatMs;
        long to = nowMs * agents / beatMs;
        beatenUntilMs = nowMs;
        List<ControllerEvent> turn = new ArrayList<>();
        for (long beat = Math.max(from, to - agents); beat < to; beat++) {
            int agent = (int) (beat % agents);
            if (!dead.get(agent)) {
                turn.add(ask(RequestHandler::agentHeartbeat, heartbeat(agent / REPLICAS, agent % REPLICAS + 1)));
                beats++;
            }
            if (turn.size() == ControllerSettings.MAX_TURN_EVENTS) {
                deliver(turn);
                turn.clear();
            }
        }
        deliver(turn);
    }

    private void deliver(List<ControllerEvent> events) {
        turn(events);
        while (!raft.settled.isEmpty()) {
            nowMs += registering || events.isEmpty() ? 0 : COMMIT_MS;
            turn(raft.take());
        }
    }

    private void turn(List<ControllerEvent> events) {
        long beganNanos = cpuNanos();
        long bytesBefore = allocatedBytes();
        core.turn(nowMs, events);
        bytes += allocatedBytes() - bytesBefore;
        long tookNanos = cpuNanos() - beganNanos;
        workNanos += tookNanos;
        nowMs += registering ? 0 : tookNanos / 1_000_000;
    }

    /** Of this thread, and of the collector that stops it. */
    private long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() + collector.nanos();
    }

    private static long allocatedBytes() {
        return ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    /** Memory that the core asks for to serve a heartbeat, with all that it does besides. */
    double bytesPerHeartbeat(long ms) {
        long beatsBefore = beats;
        long bytesBefore = bytes;
        pass(ms);
        return (double) (bytes - bytesBefore) / (beats - beatsBefore);
    }

    /** CPU that the core takes for a heartbeat, with all that it does besides. */
    double microsecondsPerHeartbeat(long ms) {
        long beatsBefore = beats;
        long workBefore = workNanos;
        pass(ms);
        return (workNanos - workBefore) / 1_000.0 / (beats - beatsBefore);
    }

    /**
     * Kills the masters of the first groups at once.
     *
     * @param known whether their companions tell that the processes have ended; else their leases must run out
     * @return ms until the last one is replaced
     */
    long killMasters(int count, boolean known) {
        List<ControllerEvent> news = new ArrayList<>();
        BitSet waiting = new BitSet();
        for (int group = 0; group < count; group++) {
            BrokerGroup now = group(group);
            int master = (int) now.master().orElseThrow().value();
            dead.set(group * REPLICAS + master - 1);
            waiting.set(group);
            news.add(new ControllerEvent.ConnectionClosed(connection(group, master)));
            if (known) {
                news.add(ask(
                        RequestHandler::brokerEnded,
                        new BrokerEnded(key(group), new BrokerId(master), now.masterEpoch(), OptionalLong.empty())));
            }
        }
        long beganMs = nowMs;
        for (int from = 0; from < news.size(); from += ControllerSettings.MAX_TURN_EVENTS) {
            deliver(news.subList(from, Math.min(news.size(), from + ControllerSettings.MAX_TURN_EVENTS)));
        }
        while (!waiting.isEmpty()) {
            for (int group = waiting.nextSetBit(0); group >= 0; group = waiting.nextSetBit(group + 1)) {
                BrokerGroup now = group(group);
                int master = now.master().map(id -> (int) id.value()).orElse(0);
                waiting.set(group, master == 0 || dead.get(group * REPLICAS + master - 1));
            }
            if (nowMs - beganMs > 60_000) {
                throw new IllegalStateException(waiting.cardinality() + " groups without a master after a minute");
            }
            if (!waiting.isEmpty()) {
                pass(STEP_MS);
            }
        }
        return nowMs - beganMs;
    }

    /** Replaces the core by that of a member that has just started, and has read its snapshot. Returns the ms that this takes. */
    long restart() {
        byte[] snapshot = snapshot();
        core = newCore();
        long beganNanos = cpuNanos();
        restore(snapshot);
        long tookMs = (cpuNanos() - beganNanos) / 1_000_000;
        // What the other member leaves behind is in another process in truth.
        System.gc();
        return tookMs;
    }

    /** The member begins to lead. Returns the ms that its first turn takes. */
    long lead() {
        long beganMs = nowMs;
        raft.term++;
        deliver(List.of(new ControllerEvent.Leading(raft.term)));
        return nowMs - beganMs;
    }

    byte[] snapshot() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<StateMachine.SnapshotWriter> writer = new ArrayList<>();
        core.turn(nowMs, List.of(new ControllerEvent.Capture(writer::add)));
        try {
            writer.get(0).writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private void restore(byte[] snapshot) {
        core.turn(nowMs, List.of(new ControllerEvent.Restore(new ByteArrayInputStream(snapshot), error -> {
            if (error != null) {
                throw new IllegalStateException(error);
            }
        })));
    }

    BrokerGroup group(int group) {
        return core.state().metadata().group(key(group)).orElseThrow();
    }

    private AgentHeartbeat heartbeat(int group, int id) {
        BrokerGroup now = group(group);
        boolean master = now.isMaster(new BrokerId(id));
        List<SlaveStatus> slaves = master
                ? List.of(SlaveStatus.newBuilder()
                        .setBrokerId(3 - id)
                        .setConnected(true)
                        .setLagMessages(0)
                        .build())
                : List.of();
        // A new group begins without messages; else its first election would wait for a replica that has more.
        long end = now.everElected() ? nowMs : 0;
        return new AgentHeartbeat(
                key(group),
                new BrokerId(id),
                address(group, id),
                "ha-" + address(group, id),
                now.masterEpoch(),
                now.masterEpoch(),
                end,
                end,
                LEASE_BEATS * beatMs,
                Integer.MAX_VALUE,
                master ? AgentRole.MASTER : AgentRole.SLAVE,
                now.masterEpoch(),
                AckRule.WEAKER,
                false,
                false,
                Optional.empty(),
                AgentStatus.newBuilder()
                        .setLeaseRemainingMs(1_500)
                        .addAllSlaves(slaves)
                        .build(),
                HandOverReport.NONE,
                nowMs,
                false,
                false,
                new Candidacy(0, end, 0, false, true),
                KnownState.UNKNOWN,
                connection(group, id));
    }

    private static GroupKey key(int group) {
        return new GroupKey(CLUSTER, name(group));
    }

    private static String name(int group) {
        return "broker-" + group;
    }

    private static String address(int group, int id) {
        return "10." + id + "." + group / 250 % 250 + "." + group % 250 + ":" + (10_000 + group / 62_500);
    }

    private static ConnectionId connection(int group, int id) {
        return new ConnectionId((long) group * REPLICAS + id);
    }
}
