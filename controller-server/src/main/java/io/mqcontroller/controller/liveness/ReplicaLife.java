package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.shared.broker.PeerProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Liveness of one replica. Mutable and owned by {@link ReplicaLiveness}: a heartbeat must cost next to nothing. */
final class ReplicaLife {
    static final long NEVER = Long.MIN_VALUE;

    /** A heartbeat that was under way may arrive this long after the end of its process. */
    static final long IN_FLIGHT_MS = 250;

    /** A broker that stops gracefully may send heartbeats for this long. */
    private static final long STOP_MS = 60_000;

    final ReplicaKey key;
    final List<Path> paths = new ArrayList<>(3);
    String address = "";
    int epoch = -1;
    int highestEpoch = -1;
    long maxOffset = -1;
    long confirmOffset = -1;
    int priority = Integer.MAX_VALUE;
    long timeoutMs;
    Fitness fitness = Fitness.FIT;
    String haAddress = "";
    String zone = "";
    PeerProfile profile = PeerProfile.UNKNOWN;
    boolean unready;
    Candidacy candidacy = Candidacy.UNKNOWN;

    /** Until when an election waits for other members, if this replica may have lost the end of its log. */
    long waitUntilMs = NEVER;

    /** Host from which its heartbeats came to this member, or "". */
    String host = "";

    /** Of its newest heartbeat. */
    Origin origin = Origin.INTERNAL;

    /** The connection to this member over which its agent's newest heartbeat came, or -1. */
    long agentConnection = -1;

    /** When the newest heartbeat was heard. */
    long heardAtMs = NEVER;

    /** End of the log by the heartbeat before the newest, or -1, and when that was heard. */
    long maxOffsetBefore = -1;

    long heardBeforeMs = NEVER;

    /** The one meaning of "alive": set by heartbeats and introductions, cleared when the deadline fires, or by a restart. */
    boolean alive;

    /** Whether a new leader only presumes that it is alive, without a heartbeat. */
    boolean presumed;

    /** When it was presumed. */
    long presumedMs = NEVER;

    /** Whether a heartbeat came since the replica was introduced or restarted: before that its offsets are not known. */
    boolean reported;

    /** When it restarted as master, or {@link #NEVER} once it is back: heartbeats from before do not count. */
    long restartedAtMs = NEVER;

    long deadlineMs;

    /** When it dies because its slaves cannot reach it; {@link Long#MAX_VALUE} without their agreement. A heartbeat clears it. */
    long suspectedDueMs = Long.MAX_VALUE;

    /** The masterEpoch whose master its newest heartbeat reported as unreachable, or -1. */
    int unreachableEpoch = -1;

    /** Whether its last connection has closed, and it has sent nothing since. */
    boolean closed;

    /** What was observed when its deadline last fired, and when that was. */
    Observed expiredBy = Observed.NEVER_HEARD;

    long expiredAtMs = NEVER;

    /** What its agent or its companion has last reported about the end of its process, and when; null if nothing. */
    Observed end;

    long endAtMs = NEVER;

    /** The due time under which it stands in the deadline queue; never above {@link #dueMs} while it is alive. */
    long queuedDueMs = Long.MAX_VALUE;

    /** Whether it is in the queue of the {@link HeartbeatRelay}. */
    boolean relayPending;

    ReplicaLife(ReplicaKey key, long timeoutMs) {
        this.key = key;
        this.timeoutMs = timeoutMs;
    }

    long dueMs() {
        return Math.min(deadlineMs, suspectedDueMs);
    }

    /** Whether it has been silent for so long that an election passes it over. */
    boolean isOverdue(long nowMs) {
        return silentMs(nowMs) > timeoutMs / 2;
    }

    /** A later heartbeat disproves an exit or a hang, but a broker that stops still sends some. */
    Optional<Observed> reportedEnd() {
        long graceMs = end == Observed.STOPPED ? STOP_MS : IN_FLIGHT_MS;
        boolean holds = end != null && endAtMs >= presumedMs && endAtMs + graceMs >= heardAtMs;
        return holds ? Optional.of(end) : Optional.empty();
    }

    /** What its heartbeats and connections show of a replica that is silent. */
    Observed silence(long nowMs) {
        if (isRestarting()) {
            return Observed.RESTARTED;
        } else if (heardAtMs == NEVER || heardAtMs + timeoutMs < presumedMs) {
            return Observed.NEVER_HEARD;
        } else if (closed) {
            return Observed.CONNECTIONS_CLOSED;
        }
        return suspectedDueMs <= nowMs ? Observed.UNREACHABLE : Observed.NO_HEARTBEAT;
    }

    boolean isRestarting() {
        return restartedAtMs != NEVER;
    }

    void forgetOffsets() {
        epoch = -1;
        maxOffset = -1;
        maxOffsetBefore = -1;
        confirmOffset = -1;
        candidacy = Candidacy.UNKNOWN;
        reported = false;
        end = null;
    }

    ReplicaReport report(long nowMs) {
        long waitLeftMs = waitUntilMs > nowMs ? waitUntilMs - nowMs : 0;
        boolean closing = reported && paths.isEmpty() && deadlineMs - nowMs < timeoutMs / 2;
        return new ReplicaReport(
                alive,
                epoch,
                highestEpoch,
                maxOffset,
                priority,
                silentMs(nowMs),
                fitness,
                candidacy,
                waitLeftMs,
                closing || isOverdue(nowMs));
    }

    /** Time since the newest heartbeat, or -1 without one. */
    long silentMs(long nowMs) {
        return heardAtMs == NEVER ? -1 : Math.max(0, nowMs - heardAtMs);
    }

    Path pathThrough(NodeId node) {
        for (int i = 0; i < paths.size(); i++) {
            if (paths.get(i).node.equals(node)) {
                return paths.get(i);
            }
        }
        return null;
    }

    /** Whether this is its newest connection to that member. */
    boolean isOn(NodeId node, long connection) {
        Path path = pathThrough(node);
        return path != null && path.connection == connection;
    }

    /** Whether any controller still hears it over an open connection. A path that has fallen silent is not counted. */
    boolean isConnected(long nowMs) {
        return nowMs <= connectedUntilMs();
    }

    /** Until when it counts as connected if nothing more is heard, or {@link #NEVER} without an open connection. */
    long connectedUntilMs() {
        long untilMs = NEVER;
        for (Path path : paths) {
            untilMs = Math.max(untilMs, path.heardAtMs + timeoutMs / 3);
        }
        return untilMs;
    }

    /** The newest open connection between the replica and one controller. */
    static final class Path {
        final NodeId node;
        long connection;
        long heardAtMs;

        Path(NodeId node, long connection, long heardAtMs) {
            this.node = node;
            this.connection = connection;
            this.heardAtMs = heardAtMs;
        }
    }
}
