package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.RoleNotifier;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.raft.core.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Announces new masters to the replicas of their groups, after the commit. A new leader repeats recent announcements:
 * the old leader may have died before it sent them.
 */
public final class RoleAnnouncer {
    /** Age up to which a new leader repeats announcements: brokers ask for their role every 5 s themselves. */
    private static final long REPEAT_MS = 10_000;

    private static final int MAX_REMEMBERED = 10_000;

    private final RoleNotifier notifier;
    private final ReplicaLiveness liveness;
    private final Admissions admissions;
    private final Map<GroupKey, Long> changedAtMs = new LinkedHashMap<>();

    public RoleAnnouncer(RoleNotifier notifier, ReplicaLiveness liveness, Admissions admissions) {
        this.notifier = notifier;
        this.liveness = liveness;
        this.admissions = admissions;
    }

    /** Announces the new leader: agents that look for it wait, connected to other controllers. */
    public void leads(NodeId leader) {
        notifier.notifyLeader(leader);
    }

    /** Remembers that the group has a new master, elected by another leader. */
    public void remember(GroupKey group, long nowMs) {
        changedAtMs.remove(group);
        if (changedAtMs.size() >= MAX_REMEMBERED) {
            changedAtMs.remove(changedAtMs.keySet().iterator().next());
        }
        changedAtMs.put(group, nowMs);
    }

    public void repeatRecent(ClusterMetadata state, long nowMs) {
        List<GroupKey> recent = new ArrayList<>();
        changedAtMs.forEach((group, atMs) -> {
            if (nowMs - atMs <= REPEAT_MS) {
                recent.add(group);
            }
        });
        changedAtMs.clear();
        recent.forEach(key -> state.group(key).ifPresent(this::announce));
    }

    public void announce(BrokerGroup group) {
        announceToAgents(group);
        if (group.master().isEmpty()) {
            return; // a broker has no use for "nobody", and keeps its role
        }
        for (Replica replica : group.replicas().values()) {
            if (!replica.agent()
                    && mayListen(new ReplicaKey(group.key(), replica.id()))
                    && admissions.mayNotify(group.key(), replica)) {
                notifier.notifyRole(replica.address(), group);
            }
        }
    }

    /**
     * Whether the replica can receive an announcement. A silent broker with an open connection may be frozen: the
     * sooner it learns after waking that it is no longer master, the fewer messages it acknowledges that are lost.
     */
    private boolean mayListen(ReplicaKey key) {
        return liveness.isAlive(key.group(), key.id()) || liveness.hasConnection(key);
    }

    /** Announces roles and SyncStateSets to agents, over their connections to the leader. */
    public void announceToAgents(BrokerGroup group) {
        RoleView view = null;
        for (Replica replica : group.replicas().values()) {
            OptionalLong connection = replica.agent()
                    ? liveness.connectionOf(new ReplicaKey(group.key(), replica.id()))
                    : OptionalLong.empty();
            if (connection.isPresent()) {
                view = view == null ? RoleViews.of(group, liveness) : view;
                notifier.notifyAgent(new ConnectionId(connection.getAsLong()), view);
            }
        }
    }
}
