package io.mqcontroller.controller.liveness;

import io.mqcontroller.raft.core.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Queue of a follower for heartbeats that it relays to the leader, the newest of each replica. So a broker needs a
 * connection to only one controller.
 */
public final class HeartbeatRelay {
    private final NodeId self;
    private final ReplicaLiveness liveness;
    private final Queue<ReplicaLife> pending = new ArrayDeque<>();
    private final List<Long> closed = new ArrayList<>();

    public HeartbeatRelay(NodeId self, ReplicaLiveness liveness) {
        this.self = self;
        this.liveness = liveness;
    }

    /** Queues the newest heartbeat of this replica. */
    public void heard(ReplicaKey key) {
        offer(liveness.find(key.group(), key.id()));
    }

    /** Queues the news that a connection to this member closed. */
    public void closed(long connection) {
        closed.add(connection);
    }

    /** Queues all replicas that are connected here, for a new leader. */
    public void startOver() {
        clear();
        for (ReplicaLife life : liveness.all()) {
            offer(life);
        }
    }

    /** Empties the queue, when there is no leader to relay to. */
    public void clear() {
        pending.forEach(life -> life.relayPending = false);
        pending.clear();
        closed.clear();
    }

    public boolean hasCloses() {
        return !closed.isEmpty();
    }

    public boolean isEmpty() {
        return pending.isEmpty() && closed.isEmpty();
    }

    /** Takes out the next heartbeats, as this member heard them. */
    public List<HeartbeatReport> takeHeartbeats(int atMost) {
        List<HeartbeatReport> taken = new ArrayList<>(Math.min(atMost, pending.size()));
        while (taken.size() < atMost && !pending.isEmpty()) {
            ReplicaLife life = pending.poll();
            life.relayPending = false;
            ReplicaLife.Path path = life.pathThrough(self);
            if (path != null && life.reported) {
                taken.add(reportOf(life, path));
            }
        }
        return taken;
    }

    /** Takes out the closed connections. */
    public List<Long> takeClosed() {
        List<Long> taken = List.copyOf(closed);
        closed.clear();
        return taken;
    }

    private void offer(ReplicaLife life) {
        if (life != null && !life.relayPending) {
            life.relayPending = true;
            pending.add(life);
        }
    }

    private static HeartbeatReport reportOf(ReplicaLife life, ReplicaLife.Path path) {
        return new HeartbeatReport(
                life.key.group(),
                life.key.id(),
                life.address,
                life.epoch,
                life.maxOffset,
                life.confirmOffset,
                life.timeoutMs,
                life.priority,
                path.connection,
                path.heardAtMs,
                life.fitness,
                life.haAddress,
                life.highestEpoch,
                "",
                life.candidacy,
                life.origin);
    }
}
