package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.decide.AgentFacts;
import io.mqcontroller.controller.decide.GroupHealth;
import io.mqcontroller.controller.decide.NameServers;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.ClockReading;
import io.mqcontroller.proto.controller.CompanionState;
import io.mqcontroller.proto.controller.ConnectedClients;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.SlaveStatus;
import io.mqcontroller.proto.controller.WorkProgress;
import io.mqcontroller.shared.broker.Measurements;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Table of the newest status of each agent. Soft state of the leader. */
public final class AgentStatuses {
    /**
     * What an agent said last. One object for as long as the agent lives, which takes over what is new: with 100,000 groups
     * the garbage collector would otherwise spend more time on these reports than the controller on all the rest.
     */
    private static final class Said {
        private AgentRole role;
        /** The masterEpoch under which its broker accepts writes, or -1. */
        private int writableEpoch;

        private long leaseRemainingMs;

        /** Without the lease and the clock, which differ in each heartbeat. */
        private AgentStatus status = AgentStatus.getDefaultInstance();

        private boolean knowsHandOver;
        private long registeredMs;
        private Optional<Unfitness> unfit = Optional.empty();
        private final ReplicaClock clock = new ReplicaClock();

        /** Whether the clock of another replica differed at the newest heartbeat. */
        private boolean clocksDiffer;

        private void take(AgentHeartbeat heartbeat, Interner<DurabilitySettings> settings) {
            role = heartbeat.role();
            boolean blocked = heartbeat.known().writesBlocked();
            writableEpoch = role == AgentRole.MASTER && !blocked ? heartbeat.roleEpoch() : -1;
            leaseRemainingMs = heartbeat.status().getLeaseRemainingMs();
            AgentStatus.Builder now =
                    heartbeat.status().toBuilder().clearLeaseRemainingMs().clearClock();
            if (now.hasDurability()) {
                DurabilitySettings reported = heartbeat.status().getDurability();
                DurabilitySettings known = status.getDurability();
                now.setDurability(reported.equals(known) ? known : settings.intern(reported));
            }
            status = newer(status, now.build());
            registeredMs = heartbeat.registeredMs();
            knowsHandOver = heartbeat.handOver().known();
            unfit = newer(unfit, heartbeat.unfit());
        }

        /** The old object if it says the same. */
        private static <T> T newer(T before, T now) {
            return before.equals(now) ? before : now;
        }
    }

    private final Map<ReplicaKey, Said> agents = new HashMap<>();
    private final StartingBrokers starting = new StartingBrokers();

    /** Most brokers have the same settings, which are the largest part of a status. */
    private final Interner<DurabilitySettings> settings = new Interner<>(1_000);

    /** What the leader's wall clock showed when its monotonic clock was 0. */
    private long leaderOriginMs;

    public StartingBrokers starting() {
        return starting;
    }

    /** Takes a heartbeat in; returns how often the agent has fenced its broker since the one before. */
    public long take(ReplicaKey key, AgentHeartbeat heartbeat) {
        Said said = agents.get(key);
        long fencings = heartbeat.status().getFencings();
        if (said == null) {
            said = new Said();
            agents.put(key, said);
            said.take(heartbeat, settings);
            return 0;
        }
        // Fewer than before: the agent has restarted.
        long before = said.status.getFencings();
        long more = fencings >= before ? fencings - before : fencings;
        said.take(heartbeat, settings);
        return more;
    }

    /** Compares the sender's clock with the other replicas', after {@link #take}. */
    public void takeClock(BrokerGroup group, AgentHeartbeat heartbeat, LoopClock leader) {
        Said said = agents.get(new ReplicaKey(group.key(), heartbeat.id()));
        if (!heartbeat.status().hasClock()) {
            said.clock.forget();
            said.clocksDiffer = false;
            return;
        }
        long arrivedMs = leader.toMonotonic(leader.nowMs());
        leaderOriginMs = leader.wallMs() - arrivedMs;
        ClockReading reading = heartbeat.status().getClock();
        said.clock.observe(reading.getWallMs(), reading.getMonotonicMs(), arrivedMs);
        said.clocksDiffer = false;
        for (BrokerId id : group.replicas().keySet()) {
            Said other = agents.get(new ReplicaKey(group.key(), id));
            said.clocksDiffer |= other != null && said.clock.differsFrom(other.clock);
        }
    }

    /** The newest status of the replica's agent. */
    public Optional<AgentStatus> of(ReplicaKey key) {
        return Optional.ofNullable(agents.get(key))
                .map(said -> said.status.toBuilder()
                        .setLeaseRemainingMs(said.leaseRemainingMs)
                        .build());
    }

    /** The same without the lease, which takes no copy. It is an empty message if the replica has no agent. */
    public AgentStatus withoutLease(ReplicaKey key) {
        Said said = agents.get(key);
        return said == null ? AgentStatus.getDefaultInstance() : said.status;
    }

    /** What the agent had left of its lease at its newest heartbeat, or 0. */
    public long leaseRemainingMs(ReplicaKey key) {
        Said said = agents.get(key);
        return said == null ? 0 : said.leaseRemainingMs;
    }

    public Optional<AgentCondition> conditionOf(ReplicaKey key, int masterEpoch) {
        Said said = agents.get(key);
        if (said == null) {
            return Optional.empty();
        }
        AgentStatus status = said.status;
        ConnectedClients clients = status.getHealth().getClients();
        return Optional.of(new AgentCondition(
                said.role,
                said.writableEpoch == masterEpoch,
                said.knowsHandOver,
                said.unfit,
                status.hasDurability() ? Optional.of(status.getDurability()) : Optional.empty(),
                !status.getStoreRejection().isEmpty(),
                status.getDiskNearlyFull(),
                isLogDamaged(status),
                hasFindings(said),
                clients.getWithoutTls().getCount() > 0,
                clients.getWithFailoverBug().getCount() > 0,
                status.getCompanion(),
                status.getBrokerVersion(),
                status.getBrokerVersionWarning(),
                status.hasSettings() ? Optional.of(status.getSettings()) : Optional.empty()));
    }

    public Optional<AgentRole> roleOf(ReplicaKey key) {
        return Optional.ofNullable(agents.get(key)).map(said -> said.role);
    }

    /** What the master's agent has last reported of this replica. */
    public Optional<SlaveStatus> asSlave(BrokerGroup group, BrokerId id) {
        if (group.master().isPresent()) {
            for (SlaveStatus slave : withoutLease(
                            new ReplicaKey(group.key(), group.master().get()))
                    .getSlavesList()) {
                if (slave.getBrokerId() == id.value()) {
                    return Optional.of(slave);
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the master's agent reports a replication connection of this slave, which may not be admitted yet. */
    public boolean isConnected(BrokerGroup group, BrokerId id) {
        return group.master()
                .map(master -> agents.get(new ReplicaKey(group.key(), master)))
                .filter(said -> said.status.getConnectedSlavesList().contains(id.value()))
                .isPresent();
    }

    /** Whether a slave outside the SyncStateSet reports that it is catching up, and has not stalled. */
    public boolean isCatchingUp(BrokerGroup group, BrokerId id) {
        Said said = group.syncStateSet().contains(id) ? null : agents.get(new ReplicaKey(group.key(), id));
        return said != null
                && said.status.getWorkList().stream().anyMatch(WorkProgress::getCatchesUp)
                && said.status.getWorkList().stream().noneMatch(step -> step.getCatchesUp() && step.getStalled());
    }

    public static boolean isLogDamaged(AgentStatus status) {
        return status.getLogComparison().getState() == LogState.LOG_DAMAGED;
    }

    /** Whether the broker should have a companion that could report its exit, and has none. */
    public static boolean isCompanionUnready(CompanionState state) {
        return switch (state) {
            case COMPANION_STARTING, COMPANION_SILENT, COMPANION_DOWN -> true;
            case COMPANION_READY, COMPANION_OFF, COMPANION_UNSPECIFIED, UNRECOGNIZED -> false;
        };
    }

    /** Why the replica should not be master, as its agent reported last; empty: no reason. */
    public Optional<Unfitness> unfit(ReplicaKey key) {
        Said said = agents.get(key);
        return said == null ? Optional.empty() : said.unfit;
    }

    /** What the agents of the replica and of its master have last reported about it. */
    public AgentFacts factsOf(BrokerGroup group, BrokerId id) {
        OptionalLong lagBytes = asSlave(group, id).stream()
                .filter(slave -> slave.getConnected() && !group.isMaster(id))
                .mapToLong(SlaveStatus::getLagBytes)
                .findFirst();
        Said said = agents.get(new ReplicaKey(group.key(), id));
        return said == null
                ? AgentFacts.unreported(lagBytes)
                : new AgentFacts(
                        said.status,
                        said.unfit,
                        said.writableEpoch != group.masterEpoch(),
                        said.knowsHandOver,
                        said.status.hasHealth() ? said.clock.offsetFrom(leaderOriginMs) : OptionalLong.empty(),
                        lagBytes);
    }

    private static boolean hasFindings(Said said) {
        ReplicaHealth health = said.status.getHealth();
        return health.getSendsFail()
                || health.getSlowDisk()
                || health.getReadOnly()
                || health.getFailedChecksCount() > 0
                || health.getNoRoute()
                || health.getWriteOnly()
                || health.getPullsFail()
                || health.getDeliveriesOverdue()
                || health.hasDropped()
                || said.clocksDiffer;
    }

    /** Whether the slave would fail as master. Cheap unless an agent of the group has found something. */
    public boolean isUnready(BrokerGroup group, BrokerId id) {
        for (BrokerId other : group.replicas().keySet()) {
            Said said = agents.get(new ReplicaKey(group.key(), other));
            if (said != null && hasFindings(said)) {
                return new GroupHealth(group, replica -> factsOf(group, replica))
                        .whyUnready(id)
                        .isPresent();
            }
        }
        return false;
    }

    /** The failed sends that this heartbeat adds, before it is taken in. Of an agent that was silent, only the recent ones are new. */
    public long newlyFailedSends(ReplicaKey key, AgentHeartbeat heartbeat) {
        Said said = agents.get(key);
        ReplicaHealth now = heartbeat.status().getHealth();
        return said == null
                ? Measurements.failed(now.getRecentSends())
                : Math.max(
                        0,
                        Measurements.failed(now.getSends())
                                - Measurements.failed(said.status.getHealth().getSends()));
    }

    /** For how long the replica's process had been registered at its newest heartbeat; 0: not known. */
    public long registeredMs(ReplicaKey key) {
        Said said = agents.get(key);
        return said == null ? 0 : said.registeredMs;
    }

    /** Visits every agent's status. */
    public NameServers nameServers(BooleanSupplier hasLiveAgent) {
        NameServerCensus census = new NameServerCensus();
        agents.values().forEach(said -> census.add(said.status));
        return census.result(agents.isEmpty() && hasLiveAgent.getAsBoolean());
    }

    /** Forgets a replica that was removed. */
    public void forget(ReplicaKey key) {
        agents.remove(key);
    }

    public void clear() {
        agents.clear();
    }
}
