package io.mqcontroller.controller.status;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ClusterTotals;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaState;
import io.mqcontroller.controller.status.GroupInputs.OfReplica;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.proto.controller.SlaveLag;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Adds up {@link ClusterTotals}, one group at a time. */
@NullMarked
final class Tally {
    private final AgentStatuses agents;
    private final Map<AgentRole, Integer> roles = new EnumMap<>(AgentRole.class);
    private final Map<LagSource, Integer> lagSources = new EnumMap<>(LagSource.class);
    private final Map<GroupKey, SendCounts> recentSends = new HashMap<>();
    private int replicas;
    private int alive;
    private int withAgent;
    private int mixed;
    private int withoutMaster;
    private int paused;
    private int flapping;
    private int smallestSet;
    private int copying;
    private long longestSilenceMs;
    private long longestLagMs = -1;
    private long longestLagBytes = -1;
    private long shortestLeaseMs = -1;

    Tally(AgentStatuses agents) {
        this.agents = agents;
    }

    void add(GroupReader.Reading reading) {
        GroupInputs inputs = reading.inputs();
        BrokerGroup group = inputs.group();
        replicas += group.replicas().size();
        for (Replica replica : group.replicas().values()) {
            withAgent += replica.agent() ? 1 : 0;
        }
        mixed += group.isMixed() ? 1 : 0;
        withoutMaster += group.everElected() && group.master().isEmpty() ? 1 : 0;
        paused += inputs.pause().isPresent() ? 1 : 0;
        flapping += inputs.flapping().getFlapping() ? 1 : 0;
        longestSilenceMs = Math.max(longestSilenceMs, reading.longestSilenceMs());
        int size = group.syncStateSet().members().size();
        if (group.master().isPresent() && (size > 1 || !inputs.cluster().expectsOneReplica(group.key()))) {
            smallestSet = smallestSet == 0 ? size : Math.min(smallestSet, size);
        }
        for (int i = 0; i < reading.counters().size(); i++) {
            ReplicaCounters counters = reading.counters().get(i);
            add(group, inputs.replicas().get(i), counters.lag());
            ReplicaHealth health = counters.health();
            if (health != null && !health.getRecentSends().equals(SendCounts.getDefaultInstance())) {
                recentSends.merge(group.key(), health.getRecentSends(), Tally::sum);
            }
        }
    }

    private void add(BrokerGroup group, OfReplica replica, SlaveLag lag) {
        alive += replica.isAlive() ? 1 : 0;
        withoutMaster += group.isMaster(replica.id()) && !replica.isAlive() ? 1 : 0;
        lagSources.merge(lag.getSource(), 1, Integer::sum);
        // The lag of a slave that is copying is expected, and would hide that of the others.
        boolean copies = replica.state() == ReplicaState.COPYING;
        copying += copies ? 1 : 0;
        longestLagMs = Math.max(longestLagMs, copies ? 0 : lag.hasMs() ? lag.getMs() : -1);
        longestLagBytes = Math.max(longestLagBytes, copies ? 0 : lag.hasBytes() ? lag.getBytes() : -1);
        if (replica.agent().isPresent()) {
            AgentRole role = replica.agent().get().role();
            roles.merge(role, 1, Integer::sum);
            if (role == AgentRole.MASTER) {
                long leaseMs = agents.leaseRemainingMs(new ReplicaKey(group.key(), replica.id()));
                shortestLeaseMs = shortestLeaseMs < 0 ? leaseMs : Math.min(shortestLeaseMs, leaseMs);
            }
        }
    }

    private static SendCounts sum(SendCounts a, SendCounts b) {
        return SendCounts.newBuilder()
                .setAcknowledged(a.getAcknowledged() + b.getAcknowledged())
                .setLate(a.getLate() + b.getLate())
                .setRejected(a.getRejected() + b.getRejected())
                .setAbandoned(a.getAbandoned() + b.getAbandoned())
                .setInvalid(a.getInvalid() + b.getInvalid())
                .build();
    }

    Map<GroupKey, SendCounts> recentSends() {
        return Collections.unmodifiableMap(recentSends);
    }

    ClusterTotals totals() {
        return new ClusterTotals(
                replicas,
                alive,
                withAgent,
                mixed,
                withoutMaster,
                paused,
                flapping,
                smallestSet,
                roles.getOrDefault(AgentRole.MASTER, 0),
                roles.getOrDefault(AgentRole.SLAVE, 0),
                roles.getOrDefault(AgentRole.FENCED, 0),
                lagSources.getOrDefault(LagSource.CONNECTED, 0),
                lagSources.getOrDefault(LagSource.NOT_CONNECTED, 0),
                copying,
                longestSilenceMs,
                longestLagMs,
                longestLagBytes,
                shortestLeaseMs);
    }
}
