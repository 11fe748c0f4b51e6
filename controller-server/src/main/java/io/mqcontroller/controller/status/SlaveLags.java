package io.mqcontroller.controller.status;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.proto.controller.SlaveStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Measures the lag of slaves, by the report of the master's agent, or else by the ends of both logs in heartbeats.
 * These don't come at the same time, so a slave is compared with what its master was known to have at the slave's
 * heartbeat: it lacks at least that. Soft state of the leader.
 */
public final class SlaveLags {
    /** Two heartbeats may overtake each other by less than this. */
    private static final long JITTER_MS = 500;

    /** For how long heartbeats must contradict the master's agent before they are preferred. */
    private static final long CONTRADICTION_MS = 5_000;

    /** Shorter lags are normal for replication. */
    private static final long LEAST_MS = 1_000;

    /** A shorter lag may be the time between two heartbeats. */
    private static final long LEAST_BY_HEARTBEATS_MS = 3_000;

    /** Smaller lags are normal between two heartbeats. */
    private static final long LEAST_BYTES = 1 << 20;

    static final SlaveLag UNKNOWN =
            SlaveLag.newBuilder().setSource(LagSource.HEARTBEATS).build();
    private static final SlaveLag NONE_CONNECTED =
            lag(0, 0, LagSource.CONNECTED).build();
    private static final SlaveLag NONE_BY_HEARTBEATS =
            lag(0, 0, LagSource.HEARTBEATS).build();

    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final Map<GroupKey, OfGroup> groups = new HashMap<>();

    public SlaveLags(ReplicaLiveness liveness, AgentStatuses agents) {
        this.liveness = liveness;
        this.agents = agents;
    }

    private static final class OfGroup {
        private final BrokerId master;
        private final MasterLogEnds ends = new MasterLogEnds();
        private final Map<BrokerId, Ahead> ahead = new HashMap<>();
        private long end = -1;
        private long heardAtMs;

        OfGroup(BrokerId master) {
            this.master = master;
        }
    }

    /** A slave reported a longer log than its master's. */
    private record Ahead(long end, long atMs) {}

    /** Takes the end of the replica's log from its newest heartbeat. */
    public void heard(BrokerGroup group, BrokerId id, long nowMs) {
        long end = liveness.maxOffsetOf(group.key(), id);
        if (group.master().isEmpty() || end < 0) {
            return;
        }
        OfGroup known = groups.get(group.key());
        if (known == null || !group.isMaster(known.master)) {
            known = new OfGroup(group.master().get());
            groups.put(group.key(), known);
        }
        long heardAtMs = nowMs - liveness.silentMsOf(group.key(), id, nowMs);
        if (group.isMaster(id)) {
            known.ends.add(end, heardAtMs);
            known.end = end;
            known.heardAtMs = heardAtMs;
        } else {
            compare(known, id, end, heardAtMs);
        }
    }

    private static void compare(OfGroup known, BrokerId id, long end, long heardAtMs) {
        Ahead before = known.ahead.get(id);
        if (known.end < 0 || end <= known.end) {
            known.ahead.remove(id);
        } else if (before == null || before.end <= known.end) {
            known.ahead.put(id, new Ahead(end, heardAtMs));
        }
    }

    /** The lag of a slave. */
    SlaveLag of(BrokerGroup group, BrokerId id, long nowMs) {
        SlaveLag byHeartbeats = byHeartbeats(group, id, nowMs);
        Optional<AgentRole> role = group.master().flatMap(master -> agents.roleOf(new ReplicaKey(group.key(), master)));
        if (!role.equals(Optional.of(AgentRole.MASTER))) {
            return byHeartbeats;
        }
        // The agent measures only the slaves that may join the SyncStateSet.
        Optional<SlaveStatus> seen = agents.asSlave(group, id);
        if (seen.isEmpty()) {
            LagSource source = agents.isConnected(group, id) ? LagSource.CONNECTED : LagSource.NOT_CONNECTED;
            return byHeartbeats.toBuilder().setSource(source).build();
        }
        SlaveStatus slave = seen.get();
        LagSource source = slave.getConnected() ? LagSource.CONNECTED : LagSource.NOT_CONNECTED;
        if (byHeartbeats.getAheadBytes() > 0 || byHeartbeats.getMs() - slave.getLagMs() > CONTRADICTION_MS) {
            return byHeartbeats.toBuilder().setSource(source).build();
        }
        SlaveLag.Builder lag = lag(slave.getLagBytes(), slave.getLagMs(), source);
        return (slave.hasLagMessages() ? lag.setMessages(slave.getLagMessages()) : lag).build();
    }

    private static SlaveLag.Builder lag(long bytes, long ms, LagSource source) {
        return SlaveLag.newBuilder().setBytes(bytes).setMs(ms).setSource(source);
    }

    /** The lag's order of magnitude, which changes only when it means something else. A normal lag is 0. */
    static SlaveLag rounded(SlaveLag lag) {
        if (!lag.hasBytes()) {
            return lag.getAheadBytes() == 0
                    ? lag
                    : lag.toBuilder().clearAheadBytes().build();
        }
        boolean tellable = lag.getSource() != LagSource.HEARTBEATS || lag.getMs() >= LEAST_BY_HEARTBEATS_MS;
        long bytes = rounded(lag.getBytes(), LEAST_BYTES);
        long ms = tellable ? rounded(lag.getMs(), LEAST_MS) : 0;
        // Nearly every slave has this lag, and the view keeps the result.
        return bytes == 0 && ms == 0 && lag.getSource() == LagSource.CONNECTED
                ? NONE_CONNECTED
                : lag(bytes, ms, lag.getSource()).build();
    }

    /** Rounds down to {@code least} times a power of two, and smaller values to 0. */
    private static long rounded(long value, long least) {
        return value < least ? 0 : least * Long.highestOneBit(value / least);
    }

    private SlaveLag byHeartbeats(BrokerGroup group, BrokerId id, long nowMs) {
        OfGroup known = groups.get(group.key());
        long end = liveness.maxOffsetOf(group.key(), id);
        if (known == null || !group.isMaster(known.master) || end < 0) {
            return UNKNOWN;
        }
        Ahead ahead = known.ahead.get(id);
        if (ahead != null && known.end < ahead.end && known.heardAtMs - ahead.atMs >= JITTER_MS) {
            return UNKNOWN.toBuilder().setAheadBytes(ahead.end - known.end).build();
        }
        // A dead slave copies no more; a live one had at least this at its last heartbeat.
        boolean alive = liveness.isAlive(group.key(), id);
        long asOfMs = alive ? nowMs - liveness.silentMsOf(group.key(), id, nowMs) : nowMs;
        long masterEnd = known.ends.endAt(asOfMs);
        if (masterEnd < 0) {
            return UNKNOWN;
        }
        return masterEnd <= end
                ? NONE_BY_HEARTBEATS
                : lag(masterEnd - end, asOfMs - known.ends.beyondSinceMs(end), LagSource.HEARTBEATS)
                        .build();
    }

    public void forget(GroupKey group) {
        groups.remove(group);
    }

    public void clear() {
        groups.clear();
    }
}
