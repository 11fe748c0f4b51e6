package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.AssessedView;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.BrokerEnded;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.api.LeaseAnswer;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.loop.CoreHarness.Broker;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.SlaveStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Simulated brokers with agents: they send two heartbeats a second, and take the role that the controller records. */
final class Agents {
    static final long BEAT_MS = 500;
    static final long LEASE_MS = 2_000;

    /** Lease and the leader's margin for drift. */
    static final long COUNTED_MS = 2_250;

    final CoreHarness h;
    final List<Agent> all = new ArrayList<>();
    private long connections = 5_000;

    Agents(CoreHarness h) {
        this.h = h;
    }

    /** Status of an agent that does not compare logs. */
    static AgentStatus status(List<SlaveStatus> slaves) {
        return AgentStatus.newBuilder().addAllSlaves(slaves).build();
    }

    /** A connected slave as its master's agent sees it. */
    static SlaveStatus slave(long id, long lagBytes) {
        return SlaveStatus.newBuilder()
                .setBrokerId(id)
                .setLagBytes(lagBytes)
                .setConnected(true)
                .build();
    }

    final class Agent {
        final Broker broker;
        AckRule rule = AckRule.WEAKER;
        boolean learner;
        boolean resigns;
        String unfit = "";
        Unfitness.Code unfitCode = Unfitness.Code.OTHER;
        AgentStatus status = status(List.of());
        HandOverReport handOver = HandOverReport.NONE;
        int knownEpoch;
        long registeredMs = 60_000;
        long timeoutMs = LEASE_MS;
        boolean masterGone;
        boolean masterUnreachable;
        Candidacy candidacy = Candidacy.UNKNOWN;
        String storeRejection = "";
        boolean diskNearlyFull;
        List<String> unreplicatedFeatures = List.of();
        KnownState known = KnownState.UNKNOWN;

        /** Whether it reports no role, as during a switch. */
        boolean fenced;

        /** masterEpoch that it reports; -1: the recorded one, if it is master. */
        int claimedEpoch = -1;

        /** By how much its wall clock is ahead of the leader's; empty: it reports no clock. */
        OptionalLong clockOffsetMs = OptionalLong.empty();

        /** For how long its heartbeats have been on their way. */
        long delayMs;

        Agent(Broker broker) {
            this.broker = broker;
        }

        /** Reports these settings and slaves from now on. */
        void report(int minInSyncReplicas, int inSyncReplicas, List<SlaveStatus> slaves) {
            status = AgentStatus.newBuilder()
                    .addAllSlaves(slaves)
                    .setDurability(DurabilitySettings.newBuilder()
                            .setAllAck(rule == AckRule.ALL_IN_SYNC)
                            .setSyncFlush(true)
                            .setMinInSyncReplicas(minInSyncReplicas)
                            .setInSyncReplicas(inSyncReplicas)
                            .setFileReservedHours(72)
                            .setLeaseMode("safe")
                            .setLeaseMs(2_000)
                            .addAllUnreplicatedFeatures(unreplicatedFeatures))
                    .setStoreRejection(storeRejection)
                    .setDiskNearlyFull(diskNearlyFull)
                    .build();
        }

        BrokerId id() {
            return new BrokerId(broker.id);
        }

        private boolean isMaster() {
            return group().isMaster(id());
        }

        private BrokerGroup group() {
            return h.group(broker.group.brokerName());
        }

        AgentHeartbeat heartbeat() {
            boolean master = claimedEpoch >= 0 || isMaster();
            return new AgentHeartbeat(
                    broker.group,
                    id(),
                    broker.address,
                    "ha-" + broker.address,
                    broker.epoch,
                    knownEpoch,
                    broker.maxOffset,
                    broker.maxOffset,
                    timeoutMs,
                    broker.priority,
                    fenced ? AgentRole.FENCED : master ? AgentRole.MASTER : AgentRole.SLAVE,
                    claimedEpoch >= 0 ? claimedEpoch : group().masterEpoch(),
                    rule,
                    learner,
                    resigns,
                    unfitCode.because(unfit),
                    statusWithClock(),
                    handOver,
                    registeredMs,
                    masterGone,
                    masterUnreachable,
                    candidacy,
                    known,
                    new ConnectionId(broker.connection));
        }

        private AgentStatus statusWithClock() {
            AgentStatus.Builder now = status.toBuilder();
            clockOffsetMs.ifPresent(offsetMs -> now.getClockBuilder()
                    .setWallMs(h.nowMs - delayMs + offsetMs)
                    .setMonotonicMs(h.nowMs - delayMs + 1_000_000 * broker.id));
            return now.build();
        }

        Answer<LeaseAnswer> beat() {
            return h.ask(RequestHandler::agentHeartbeat, heartbeat());
        }

        Answer<RoleView> register() {
            return h.ask(
                    RequestHandler::register,
                    new Register(
                            broker.group,
                            id(),
                            broker.address,
                            "ha-" + broker.address,
                            true,
                            new ConnectionId(broker.connection)));
        }

        /** Its companion tells that the process which was master under this epoch has ended. */
        Answer<AssessedView> ended(int masterEpoch) {
            return h.ask(
                    RequestHandler::brokerEnded,
                    new BrokerEnded(broker.group, id(), masterEpoch, OptionalLong.empty()));
        }

        /** Its companion reports this; a slave's names no epoch. */
        void reported(Observed end, int masterEpoch, long downMs) {
            h.ask(
                            RequestHandler::brokerEnded,
                            new BrokerEnded(
                                    broker.group, id(), masterEpoch, OptionalLong.of(downMs), end, Origin.INTERNAL))
                    .value();
        }

        /** Stops its heartbeats, and leaves its connection open. */
        void freeze() {
            broker.beating = false;
        }

        /** Ends its heartbeats and its connection. */
        void kill() {
            broker.beating = false;
            h.close(broker.connection);
        }
    }

    /** Starts a replica: it gets an id, registers, sends a heartbeat, and its group gets a master. */
    Agent start(String name, long id) {
        Agent agent = unregistered(name, id);
        h.apply(agent.broker).value();
        agent.register().value();
        agent.beat().value();
        if (h.group(name).master().isEmpty()) {
            h.electFor(agent.broker).value();
        }
        return agent;
    }

    Agent unregistered(String name, long id) {
        Agent agent = new Agent(new Broker(CoreHarness.key(name), id, connections++));
        all.add(agent);
        return agent;
    }

    /** Agents 1 to {@code size}, all in the SyncStateSet, 1 being master. */
    List<Agent> group(String name, int size) {
        List<Agent> members = new ArrayList<>();
        for (long id = 1; id <= size; id++) {
            members.add(start(name, id));
        }
        for (int id = 2; id <= size; id++) {
            inSync(name, LongStream.rangeClosed(1, id).toArray());
        }
        return members;
    }

    void inSync(String name, long... members) {
        BrokerGroup now = h.group(name);
        h.alter(
                        name,
                        now.master().orElseThrow().value(),
                        now.masterEpoch(),
                        CoreHarness.ids(members),
                        now.syncStateSet().epoch())
                .value();
    }

    /** Lets time pass; every agent that is not frozen or dead sends its heartbeats, and the harness' brokers theirs. */
    void pass(long ms) {
        long endMs = h.nowMs + ms;
        while (h.nowMs < endMs) {
            long stepMs = Math.min(10, endMs - h.nowMs);
            boolean due = (h.nowMs + stepMs) / BEAT_MS != h.nowMs / BEAT_MS;
            h.pass(stepMs);
            if (due) {
                all.stream().filter(agent -> agent.broker.beating).forEach(Agent::beat);
            }
        }
    }
}
