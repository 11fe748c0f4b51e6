package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.AgentStatus;
import io.mqcontroller.controller.api.AgentsView;
import io.mqcontroller.controller.api.BrokerRelease;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.GroupDetails;
import io.mqcontroller.controller.api.LogComparison;
import io.mqcontroller.controller.api.LogView;
import io.mqcontroller.controller.api.SlaveLag;
import io.mqcontroller.controller.api.SlaveView;
import io.mqcontroller.controller.decide.AgentFacts;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Durability;
import io.mqcontroller.controller.state.StoreCondition;
import io.mqcontroller.controller.state.Truncations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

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
        private long fencings;
        private List<AgentStatus.Slave> slaves = List.of();
        private String zone = "";
        private Optional<LogComparison> log = Optional.empty();
        private String cutOff = "";
        private BrokerRelease release = BrokerRelease.UNKNOWN;
        private boolean knowsHandOver;
        private Optional<Truncations> truncations = Optional.empty();
        private Optional<Durability> durability = Optional.empty();
        private long registeredMs;
        private long certificateExpiryMs;
        private String unfit = "";
        private StoreCondition store = StoreCondition.HEALTHY;

        private void take(AgentHeartbeat heartbeat) {
            AgentStatus status = heartbeat.status();
            role = heartbeat.role();
            boolean blocked = heartbeat.known().writesBlocked();
            writableEpoch = role == AgentRole.MASTER && !blocked ? heartbeat.roleEpoch() : -1;
            leaseRemainingMs = status.leaseRemainingMs();
            fencings = status.fencings();
            certificateExpiryMs = status.certificateExpiryMs();
            slaves = newer(slaves, status.slaves());
            zone = newer(zone, status.zone());
            log = newer(log, status.log());
            cutOff = newer(cutOff, status.cutOff());
            release = newer(release, status.release());
            truncations = newer(truncations, status.truncations());
            durability = newer(durability, status.durability());
            registeredMs = heartbeat.registeredMs();
            knowsHandOver = heartbeat.handOver().known();
            unfit = newer(unfit, heartbeat.unfit());
            store = newer(store, status.store());
        }

        /** The old object if it says the same. */
        private static <T> T newer(T before, T now) {
            return before.equals(now) ? before : now;
        }

        private int minInSyncReplicas() {
            return durability.map(Durability::minInSyncReplicas).orElse(0);
        }

        private AgentStatus status() {
            return new AgentStatus(
                    leaseRemainingMs,
                    fencings,
                    slaves,
                    zone,
                    log,
                    cutOff,
                    release,
                    truncations,
                    durability,
                    certificateExpiryMs,
                    store);
        }
    }

    private final Map<ReplicaKey, Said> agents = new HashMap<>();

    /** Takes a heartbeat in; returns how often the agent has fenced its broker since the one before. */
    public long take(ReplicaKey key, AgentHeartbeat heartbeat) {
        Said said = agents.get(key);
        long fencings = heartbeat.status().fencings();
        if (said == null) {
            said = new Said();
            agents.put(key, said);
            said.take(heartbeat);
            return 0;
        }
        // Fewer than before: the agent has restarted.
        long more = fencings >= said.fencings ? fencings - said.fencings : fencings;
        said.take(heartbeat);
        return more;
    }

    /** The newest status of the replica's agent. */
    public Optional<GroupDetails.OfAgent> of(ReplicaKey key) {
        return Optional.ofNullable(agents.get(key)).map(said -> new GroupDetails.OfAgent(said.role, said.status()));
    }

    /** Why the replica should not be master, as its agent reported last; empty: no reason. */
    public String unfit(ReplicaKey key) {
        Said said = agents.get(key);
        return said == null ? "" : said.unfit;
    }

    /** What the agents of the replica and of its master have last reported about it. */
    public AgentFacts factsOf(BrokerGroup group, BrokerId id) {
        OptionalLong lagBytes = group.master().isEmpty() || group.isMaster(id)
                ? OptionalLong.empty()
                : lagBytes(new ReplicaKey(group.key(), group.master().get()), id);
        Said said = agents.get(new ReplicaKey(group.key(), id));
        return said == null
                ? AgentFacts.unreported(lagBytes)
                : new AgentFacts(
                        said.unfit,
                        said.minInSyncReplicas(),
                        said.writableEpoch != group.masterEpoch(),
                        said.knowsHandOver,
                        said.log.filter(LogComparison::isDamaged).isPresent(),
                        said.store,
                        lagBytes);
    }

    /** Whether the agent reports nothing that could be a problem in a group whose replicas are all alive and in sync. */
    public boolean reportsNothingUnusual(BrokerGroup group, BrokerId id) {
        Said said = agents.get(new ReplicaKey(group.key(), id));
        return said == null
                || (said.minInSyncReplicas() < Math.max(2, group.replicas().size())
                        && said.log.filter(LogComparison::isDamaged).isEmpty()
                        && said.store.equals(StoreCondition.HEALTHY)
                        && (!group.isMaster(id) || said.writableEpoch == group.masterEpoch()));
    }

    /** Bytes that the slave lacks, as its master reported last; empty if the slave is not connected. */
    private OptionalLong lagBytes(ReplicaKey master, BrokerId slave) {
        Said said = agents.get(master);
        return said == null
                ? OptionalLong.empty()
                : said.slaves.stream()
                        .filter(one -> one.id().equals(slave) && one.connected())
                        .mapToLong(AgentStatus.Slave::lagBytes)
                        .findFirst();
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
            said.log
                    .filter(LogComparison::isAlarming)
                    .ifPresent(log -> alarmingLogs.add(
                            new LogView(agent.getKey().group(), agent.getKey().id(), log)));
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
                slaves.stream().mapToLong(slave -> slave.lag().ms()).max().orElse(-1),
                slaves.stream().mapToLong(slave -> slave.lag().bytes()).max().orElse(-1),
                slaves,
                alarmingLogs,
                firstToExpire());
    }

    /** Ties are broken by name, because a series that changed its labels would restart the alert's timer. */
    private Optional<AgentsView.Certificate> firstToExpire() {
        return agents.entrySet().stream()
                .filter(agent -> agent.getValue().certificateExpiryMs > 0)
                .map(agent -> new AgentsView.Certificate(
                        agent.getKey().group(), agent.getKey().id(), agent.getValue().certificateExpiryMs))
                .min(Comparator.comparingLong(AgentsView.Certificate::expiryMs)
                        .thenComparing(AgentsView.Certificate::group)
                        .thenComparing(AgentsView.Certificate::id));
    }

    private static int count(List<SlaveView> slaves, SlaveLag.Source source) {
        return (int)
                slaves.stream().filter(slave -> slave.lag().source() == source).count();
    }
}
