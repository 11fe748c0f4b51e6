package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.AgentsView;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.GroupDeliveries;
import io.mqcontroller.controller.api.GroupSends;
import io.mqcontroller.controller.api.LogView;
import io.mqcontroller.controller.api.SlaveLag;
import io.mqcontroller.controller.api.SlaveView;
import io.mqcontroller.controller.decide.AgentFacts;
import io.mqcontroller.controller.decide.GroupHealth;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.ClockReading;
import io.mqcontroller.proto.controller.CompanionState;
import io.mqcontroller.proto.controller.ConnectedClients;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.proto.controller.SlaveStatus;
import io.mqcontroller.proto.controller.WorkProgress;
import io.mqcontroller.shared.broker.Measurements;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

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

        private void take(AgentHeartbeat heartbeat, Interner<DurabilitySettings, DurabilitySettings> settings) {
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

    /** For how long a repaired corruption raises an alert: its cause may still be there. */
    private static final long DIFFERENCE_SHOWN_MS = 3_600_000;

    private static final int MAX_MEASURED_GROUPS = 100;

    private final Map<ReplicaKey, Said> agents = new HashMap<>();
    private final StartingBrokers starting = new StartingBrokers();

    /** Most brokers have the same settings, which are the largest part of a status. */
    private final Interner<DurabilitySettings, DurabilitySettings> settings = Interner.of(1_000);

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
                status.getBrokerVersionWarning()));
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

    /** Whether the agent reports nothing that could be a problem in a group whose replicas are all alive and in sync. */
    public boolean reportsNothingUnusual(BrokerGroup group, BrokerId id) {
        Said said = agents.get(new ReplicaKey(group.key(), id));
        return said == null
                || (said.status.getDurability().getMinInSyncReplicas()
                                < Math.max(2, group.replicas().size())
                        && !isLogDamaged(said.status)
                        && !hasFindings(said)
                        && said.status.getStoreRejection().isEmpty()
                        && !said.status.getDiskNearlyFull()
                        && (!group.isMaster(id) || said.writableEpoch == group.masterEpoch()));
    }

    /** For how long the replica's process had been registered at its newest heartbeat; 0: not known. */
    public long registeredMs(ReplicaKey key) {
        Said said = agents.get(key);
        return said == null ? 0 : said.registeredMs;
    }

    /** Forgets a replica that was removed. */
    public void forget(ReplicaKey key) {
        agents.remove(key);
    }

    public void clear() {
        agents.clear();
    }

    /**
     * Totals over all agents. Forgets agents whose replicas have died.
     *
     * @param slaves of all groups
     */
    public AgentsView view(ReplicaLiveness liveness, List<SlaveView> slaves) {
        agents.keySet().removeIf(key -> !liveness.isAlive(key.group(), key.id()));
        int[] roles = new int[AgentRole.values().length];
        long shortestLeaseMs = -1;
        List<LogView> alarmingLogs = new ArrayList<>();
        for (Map.Entry<ReplicaKey, Said> agent : agents.entrySet()) {
            Said said = agent.getValue();
            roles[said.role.ordinal()]++;
            LogComparison log = said.status.getLogComparison();
            boolean damaged = isLogDamaged(said.status);
            if (damaged || (log.hasDifferenceMsAgo() && log.getDifferenceMsAgo() < DIFFERENCE_SHOWN_MS)) {
                alarmingLogs.add(
                        new LogView(agent.getKey().group(), agent.getKey().id(), log.getDifferences(), damaged));
            }
            if (said.role == AgentRole.MASTER) {
                long leaseMs = said.leaseRemainingMs;
                shortestLeaseMs = shortestLeaseMs < 0 ? leaseMs : Math.min(shortestLeaseMs, leaseMs);
            }
        }
        return new AgentsView(
                roles[AgentRole.MASTER.ordinal()],
                roles[AgentRole.SLAVE.ordinal()],
                roles[AgentRole.FENCED.ordinal()],
                shortestLeaseMs,
                count(slaves, SlaveLag.Source.CONNECTED),
                count(slaves, SlaveLag.Source.NOT_CONNECTED),
                longest(slaves, SlaveLag::ms),
                longest(slaves, SlaveLag::bytes),
                slaves,
                alarmingLogs,
                firstToExpire(),
                recentSends(),
                deliveries());
    }

    /** The lag of a slave that is copying is expected, and would hide that of the others. */
    private static long longest(List<SlaveView> slaves, ToLongFunction<SlaveLag> lag) {
        return slaves.stream()
                .mapToLong(slave -> slave.state() == SlaveView.State.COPYING ? 0 : lag.applyAsLong(slave.lag()))
                .max()
                .orElse(-1);
    }

    private List<GroupSends> recentSends() {
        Map<GroupKey, SendCounts> sums = new HashMap<>();
        agents.forEach((key, said) -> {
            SendCounts recent = said.status.getHealth().getRecentSends();
            if (recent.getSerializedSize() > 0) {
                sums.merge(key.group(), recent, GroupSends::sum);
            }
        });
        return sums.entrySet().stream()
                .map(sum -> new GroupSends(sum.getKey(), sum.getValue()))
                .sorted(GroupSends.BY_INTEREST)
                .limit(MAX_MEASURED_GROUPS)
                .toList();
    }

    private List<GroupDeliveries> deliveries() {
        Map<GroupKey, GroupDeliveries> sums = new HashMap<>();
        agents.forEach((key, said) -> GroupDeliveries.of(key.group(), said.status.getHealth())
                .ifPresent(one -> sums.merge(key.group(), one, GroupDeliveries::plus)));
        return sums.values().stream()
                .sorted(GroupDeliveries.BY_INTEREST)
                .limit(MAX_MEASURED_GROUPS)
                .toList();
    }

    /** Ties are broken by name, because a series that changed its labels would restart the alert's timer. */
    private Optional<AgentsView.Certificate> firstToExpire() {
        return agents.entrySet().stream()
                .filter(agent -> agent.getValue().status.getCertificateExpiryMs() > 0)
                .map(agent -> new AgentsView.Certificate(
                        agent.getKey().group(),
                        agent.getKey().id(),
                        agent.getValue().status.getCertificateExpiryMs()))
                .min(Comparator.comparingLong(AgentsView.Certificate::expiryMs)
                        .thenComparing(AgentsView.Certificate::group)
                        .thenComparing(AgentsView.Certificate::id));
    }

    private static int count(List<SlaveView> slaves, SlaveLag.Source source) {
        return (int)
                slaves.stream().filter(slave -> slave.lag().source() == source).count();
    }
}
