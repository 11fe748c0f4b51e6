package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.AgentAction.Note.Kind;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which slaves leave a master's SyncStateSet, and when they may return. One instance serves one masterEpoch.
 *
 * <p>Any slave leaves when it has exited, or has been disconnected or behind its master for too long. With all-ack a straggler leaves
 * much sooner, whether it delays the commit log or the broker metadata. It is measured against the other members, not against the
 * master, so a slow or isolated master finds no straggler, and enough members always remain. A member in another zone is also measured
 * against the best such member, so one of those remains. With a minimum of one, any slave also leaves when it is {@linkplain LateSlaves late}.
 *
 * <p>A master that reaches too few slaves, although the controllers receive their heartbeats, is isolated. It evicts none of them,
 * because only a member can replace it.
 */
@NullMarked
final class Evictions {
    private static final int SAMPLES_PER_LIMIT = 4;
    private static final long LATE_SAMPLE_MS = 200;
    private static final int OVERLOAD_FADES_SLOWER_BY = 8;

    /** Added to the time in which the controllers find hung slaves dead. A slave may wait this long for a new topic. */
    private static final long ISOLATION_MARGIN_MS = 3_000;

    /** Writes that were under way when the store failed end within this time. */
    private static final long LAST_WRITES_MS = 1_000;

    /** A client whose send fails tries again within this time. */
    private static final long RECENT_WRITE_MS = 5_000;

    private static final long NOT_ISOLATED = Long.MAX_VALUE;

    private final SharedState shared;
    private final long limitMs;
    private final LateSlaves late;
    private final SortedMap<Long, SlaveWatch> watches = new TreeMap<>();
    private final SortedMap<Long, Straggling> straggling = new TreeMap<>();

    /** Outlasts the views, because a new leader does not know the zone of a hung replica. */
    private final SortedMap<Long, String> zones = new TreeMap<>();

    /** The slaves of the confirmed set. */
    private List<Long> members = List.of();

    private long observedMs;

    /** How far even the best slaves have lagged of late. It fades within seconds. */
    private long overloadMs;

    private long fitMs;
    private long storedOffset;
    private long storedMs;
    private boolean keepsMembers;
    private long isolatedSinceMs = NOT_ISOLATED;

    Evictions(SharedState shared) {
        this.shared = shared;
        limitMs = shared.settings.get(AgentKeys.STRAGGLER_MS);
        late = new LateSlaves(shared, limitMs);
        observedMs = shared.nowMs;
        fitMs = shared.nowMs;
        storedMs = shared.nowMs;
    }

    /** Takes in the broker's report. */
    void observe(Set<Long> confirmed) {
        members = confirmed.stream().filter(id -> id != shared.brokerId).toList();
        for (ReplicaView replica : shared.view.replicas()) {
            if (!replica.zone().isEmpty()) {
                zones.put(replica.brokerId(), replica.zone());
            }
        }
        Set<Long> absent = new TreeSet<>(watches.keySet());
        absent.addAll(members);
        for (SlaveProgress slave : shared.report.slaves()) {
            absent.remove(slave.brokerId());
            observeSlave(slave, shared.report.maxOffset());
        }
        absent.forEach(id -> watch(id).absent(shared.nowMs));
        observeOwnStore();
        compareSlaves();
        // A slave outside the set may have lost its link unnoticed, so it must join before a member leaves.
        keepsMembers = seemsIsolatedFrom(members);
        isolatedSinceMs = seemsIsolatedFrom(watches.keySet()) ? Math.min(isolatedSinceMs, shared.nowMs) : NOT_ISOLATED;
        observedMs = shared.nowMs;
    }

    private void observeOwnStore() {
        fitMs = shared.report.unfit().isEmpty() ? shared.nowMs : fitMs;
        storedMs = shared.report.storedOffset() > storedOffset ? shared.nowMs : storedMs;
        storedOffset = shared.report.storedOffset();
    }

    /**
     * Whether this master is unfit, and has stored nothing since, or nothing of late. Its own store may then be what the slaves cannot replicate, and only a
     * member can take its place.
     */
    boolean suspectsOwnStore() {
        return !shared.report.unfit().isEmpty()
                && (storedMs - fitMs <= LAST_WRITES_MS || shared.nowMs - storedMs > RECENT_WRITE_MS);
    }

    private void observeSlave(SlaveProgress slave, long maxOffset) {
        SlaveWatch watch = watch(slave.brokerId());
        boolean known = watch.hasOtherData();
        watch.observe(slave, maxOffset, shared.nowMs);
        if (watch.hasOtherData() && !known) {
            shared.actions.note(
                    Kind.SYNC_STATE_SET,
                    "replica " + slave.brokerId() + " has a log up to " + slave.ackOffset()
                            + ", but this master's ends at " + maxOffset
                            + ": the commit logs have diverged, so it stays out of the SyncStateSet. Start it with"
                            + " the agent, or see the runbook rebuild-replica");
        }
    }

    private void compareSlaves() {
        if (shared.nowMs - observedMs > limitMs / SAMPLES_PER_LIMIT + LATE_SAMPLE_MS) {
            // This process was held up, so a confirmation may be waiting in a socket.
            straggling.values().forEach(slave -> slave.restartMeasurement(shared.nowMs));
            late.restartMeasurement();
        }
        measureOverload();
        watches.forEach(late::observe);
        List<Long> remote = remoteMembers();
        compareLogs(remote);
        compareMetadata(remote);
    }

    private void compareLogs(List<Long> remote) {
        long target = evictsStragglers()
                ? CommitRule.offsetWithCopies(floor(), shared.report.maxOffset(), offsetsOf(members))
                : CommitRule.NOTHING;
        long remoteTarget = Math.min(target, offsetsOf(remote).stream().reduce(CommitRule.NOTHING, Math::max));
        watches.forEach((id, watch) -> straggling(id)
                .observeLog(
                        watch.confirmedOffset(),
                        remote.contains(id) ? remoteTarget : target,
                        2 * overloadMs,
                        shared.nowMs));
    }

    private void compareMetadata(List<Long> remote) {
        long usualLagMs = evictsStragglers() ? metadataLagOfBest(floor() - 1, members) : Long.MAX_VALUE;
        long remoteLagMs = Math.max(usualLagMs, metadataLagOfBest(1, remote));
        watches.forEach((id, watch) -> straggling(id)
                .observeMetadata(
                        watch.metadataLagMs() - (remote.contains(id) ? remoteLagMs : usualLagMs), shared.nowMs));
    }

    /** Overload, or a stall that all replicas share, ends for one slave sooner than for another. A lag of two samples is normal. */
    private void measureOverload() {
        long lagMs = comparable(List.copyOf(watches.keySet()))
                .mapToLong(watch -> watch.behindMs(shared.nowMs))
                .sorted()
                .skip(floor() - 2L)
                .findFirst()
                .orElse(0);
        long fadedMs = overloadMs - (shared.nowMs / OVERLOAD_FADES_SLOWER_BY - observedMs / OVERLOAD_FADES_SLOWER_BY);
        overloadMs = Math.max(0, Math.min(limitMs, Math.max(fadedMs, lagMs - 2 * limitMs / SAMPLES_PER_LIMIT)));
    }

    /** The lag that this many of the slaves do not exceed. One that leaves for its log sets no standard, or both would leave. */
    private long metadataLagOfBest(int count, List<Long> slaves) {
        List<Long> staying = slaves.stream()
                .filter(id -> !straggling(id).isOverdueWithLog(shared.nowMs))
                .toList();
        return comparable(staying)
                .mapToLong(SlaveWatch::metadataLagMs)
                .sorted()
                .skip(count - 1L)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private List<Long> offsetsOf(List<Long> slaves) {
        return comparable(slaves).map(SlaveWatch::confirmedOffset).toList();
    }

    private Stream<SlaveWatch> comparable(List<Long> slaves) {
        return slaves.stream().map(this::watch).filter(watch -> watch.isConnected() && !watch.hasOtherData());
    }

    private List<Long> remoteMembers() {
        return members.stream().filter(this::isRemote).toList();
    }

    /** Whether the slave is known to be outside this master's zone. */
    private boolean isRemote(long slave) {
        String own = zones.get(shared.brokerId);
        return own != null && !zones.getOrDefault(slave, own).equals(own);
    }

    private boolean seemsIsolatedFrom(Collection<Long> slaves) {
        int minimum = shared.report.minInSyncReplicas();
        long replicating = shared.report.slaves().stream()
                .filter(slave -> !slave.learner() && slaves.contains(slave.brokerId()))
                .filter(slave -> replicates(slave.brokerId(), AgentSettings.HA_CONNECTION_LOSS_GRACE_MS))
                .count();
        long othersAlive = shared.view.replicas().stream()
                .filter(replica -> replica.alive() && replica.brokerId() != shared.brokerId)
                .count();
        return isAllAck()
                && replicating + 1 < minimum
                && othersAlive >= minimum
                && members.stream().anyMatch(shared::isAlive);
    }

    /** Whether the other replicas should continue without this master. */
    boolean isIsolated() {
        return observedMs - shared.settings.heartbeatTimeoutMs() - ISOLATION_MARGIN_MS >= isolatedSinceMs;
    }

    /** When a member, or a slave that is joining, stops counting if nothing more is heard of it. */
    long leaveDueMs(long slave) {
        SlaveWatch watch = watch(slave);
        if (keepsMembers && members.contains(slave) && shared.isAlive(slave) && !watch.hasOtherData()) {
            return Long.MAX_VALUE;
        }
        boolean immediately = watch.isConnected()
                ? straggling(slave).isOverdue(observedMs) || late.isOverdue(slave, observedMs)
                : straggling(slave).lags() || !shared.isAlive(slave);
        return immediately ? SharedState.NEVER : watch.leaveDueMs(shared.settings, writesWithout(slave));
    }

    /**
     * Whether enough other members are up to date. If not, a slave that lacks only metadata stays: sends continue, and changes remain
     * unconfirmed.
     */
    private boolean writesWithout(long slave) {
        long maxLagMs = shared.settings.get(AgentKeys.MAX_CATCH_UP_MS);
        long others = comparable(members.stream().filter(id -> id != slave).toList())
                .filter(watch -> watch.metadataBehindMs(shared.nowMs) < maxLagMs)
                .count();
        return others + 1 >= shared.report.minInSyncReplicas();
    }

    void onEvicted(long slave) {
        if (watch(slave).isConnected() && straggling(slave).isOverdue(observedMs)) {
            straggling(slave).onEvicted(shared.nowMs);
            shared.actions.note(
                    Kind.SYNC_STATE_SET,
                    "replica " + slave + " has lagged behind the other slaves for " + limitMs
                            + " ms (haStragglerMillis); it rejoins after a back-off");
        } else if (watch(slave).isConnected() && late.isOverdue(slave, observedMs)) {
            late.onEvicted(slave);
            shared.actions.note(
                    Kind.SYNC_STATE_SET,
                    "replica " + slave
                            + " would make sends miss their deadline, and minInSyncReplicas=1 allows sends without it; it rejoins after a back-off");
        }
    }

    /** A straggler's back-off is waived while the members alone cannot keep the group writable and redundant. */
    boolean backsOff(long slave) {
        long replicating =
                members.stream().filter(id -> replicates(id, limitMs)).count();
        return late.backsOff(slave)
                || (straggling(slave).backsOff(shared.nowMs)
                        && replicating + 1 >= floor()
                        && !replacesLastRemote(slave));
    }

    private boolean replacesLastRemote(long slave) {
        List<Long> remote = remoteMembers();
        return isRemote(slave) && !remote.isEmpty() && remote.stream().noneMatch(id -> replicates(id, limitMs));
    }

    /** Whether a member has just lost its connection, and the controllers may soon know that it has exited. */
    boolean suspectsExit() {
        return members.stream()
                .anyMatch(id -> !watch(id).isConnected()
                        && shared.isAlive(id)
                        && shared.nowMs < watch(id).leaveDueMs(shared.settings, writesWithout(id)));
    }

    /** When the slaves must be compared again. */
    long sampleDueMs() {
        return evictsStragglers() && watches.size() >= (late.applies() ? 1 : floor())
                ? observedMs + limitMs / SAMPLES_PER_LIMIT
                : Long.MAX_VALUE;
    }

    SlaveWatch watch(long slave) {
        return watches.computeIfAbsent(slave, id -> new SlaveWatch(shared.nowMs, shared.report.maxOffset()));
    }

    private Straggling straggling(long slave) {
        return straggling.computeIfAbsent(slave, id -> new Straggling(limitMs));
    }

    private boolean replicates(long slave, long withinMs) {
        return watch(slave).isConnected() && watch(slave).stalledMs(shared.nowMs) < withinMs;
    }

    /** The number of members that remain after the eviction of stragglers. */
    private int floor() {
        return Math.max(2, shared.report.minInSyncReplicas());
    }

    private boolean evictsStragglers() {
        return limitMs > 0 && isAllAck();
    }

    private boolean isAllAck() {
        return shared.report.wantedAckRule() == AckRule.ALL_IN_SYNC;
    }
}
