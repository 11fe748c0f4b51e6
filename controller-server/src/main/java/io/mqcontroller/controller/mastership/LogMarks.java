package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.decide.OpenPromotion;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.LogMark;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records what elections must know of the replicas' logs even after all controllers have restarted: the {@link LogMark} of each
 * replica, and the former members that stay electable after an election.
 *
 * <p>Restarts and elections are recorded immediately. Offsets are recorded once a second for a bounded number of groups, so the
 * Raft log grows at a fixed rate however many groups are busy. A late mark is safe: it only proves less.
 */
public final class LogMarks implements LeaderTask {
    private static final long PERIOD_MS = 1_000;
    private static final int MOST_GROUPS_A_PERIOD = 200;

    /** For brokers that do not report what they have flushed. RocketMQ flushes every 10 s at the latest, by default. */
    private static final long FLUSHED_AFTER_MS = 15_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;

    /** Groups whose marks differ from their heartbeats, the longest waiting first. */
    private final Set<GroupKey> outdated = new LinkedHashSet<>();

    private final Map<ReplicaKey, Goal> goals = new HashMap<>();
    private final Map<ReplicaKey, Unflushed> unflushed = new HashMap<>();
    private long leadingSinceMs;
    private long dueMs = Long.MIN_VALUE;

    /** The end of the master's log after a replica's restart. A replica that reaches it has all that it ever confirmed. */
    private record Goal(int masterEpoch, long offset) {}

    /** An offset that counts as durable when its broker has run for {@link #FLUSHED_AFTER_MS} more. */
    private record Unflushed(long offset, long sinceMs) {}

    public LogMarks(LoopClock clock, DecisionLog log, ReplicaLiveness liveness) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
    }

    @Override
    public String name() {
        return "log marks";
    }

    @Override
    public void onLeading(long term) {
        leadingSinceMs = clock.nowMs();
    }

    @Override
    public void onFollowing() {
        outdated.clear();
        goals.clear();
        unflushed.clear();
    }

    /** Records that the replica has restarted. Call it while the liveness still has the last report of the previous process. */
    public void onRegistered(ReplicaKey key) {
        Optional<Replica> replica = log.group(key.group())
                .filter(BrokerGroup::everElected)
                .map(group -> group.replicas().get(key.id()));
        if (replica.isPresent()) {
            LogMark last = newestMark(key, replica.get().mark(), viewOf(key.group()));
            record(key, replica.get().mark(), last.restarted());
            forget(key);
        }
    }

    /** Takes in a heartbeat on the leader. Returns whether it shows that a restarted replica has caught up with its master. */
    public boolean heard(BrokerGroup group, HeartbeatReport report) {
        Replica replica = group.replicas().get(report.id());
        if (replica == null || !group.everElected() || report.maxOffset() < 0 || log.isBroken()) {
            return false;
        }
        LogMark mark = replica.mark();
        if (mark.hasRestarted()) {
            return catchesUp(group, replica, report);
        }
        if (group.isMaster(replica.id())) {
            setGoals(group, report.maxOffset());
        }
        long durable = report.candidacy().durableOffset();
        if (mark.writtenOffset() != report.maxOffset()
                || mark.durableOffset() != (durable < 0 ? report.maxOffset() : Math.min(durable, report.maxOffset()))
                || mark.awaitsLease() != report.candidacy().awaitsLease()) {
            outdated.add(group.key());
        }
        return false;
    }

    private void setGoals(BrokerGroup group, long masterOffset) {
        for (Replica replica : group.replicas().values()) {
            if (replica.mark().hasRestarted()) {
                goals.merge(
                        new ReplicaKey(group.key(), replica.id()),
                        new Goal(group.masterEpoch(), masterOffset),
                        (known, now) -> known.masterEpoch == now.masterEpoch ? known : now);
            }
        }
    }

    /** The goal outlives its master: a slave that has just caught up may report that only after the master's death. */
    private boolean catchesUp(BrokerGroup group, Replica replica, HeartbeatReport report) {
        ReplicaKey key = new ReplicaKey(group.key(), replica.id());
        Goal goal = goals.get(key);
        if (goal == null || report.maxOffset() < goal.offset || group.isMaster(replica.id())) {
            return false;
        }
        caughtUp(key, replica);
        return true;
    }

    /**
     * Whether the replica has restarted, and has not yet reported all that its previous process may have confirmed. A master's request
     * to admit it proves nothing then: the request may be delayed or repeated, and rest on those confirmations.
     */
    boolean isBehindSinceRestart(BrokerGroup group, BrokerId id) {
        LogMark mark = group.has(id) ? group.replicas().get(id).mark() : LogMark.NONE;
        boolean isFirstStart = mark.equals(LogMark.NONE.restarted());
        if (!mark.hasRestarted() || isFirstStart) {
            return false;
        }
        BrokerId master = group.master().orElseThrow();
        if (!liveness.hasReported(new ReplicaKey(group.key(), master))) {
            return true;
        }
        long masterEnd = liveness.maxOffsetOf(group.key(), master);
        Goal goal = goals.get(new ReplicaKey(group.key(), id));
        // A new master may have truncated a partial message since the goal was set.
        long needed = goal == null ? masterEnd : Math.min(goal.offset, masterEnd);
        return liveness.maxOffsetOf(group.key(), id) < needed;
    }

    /** Ends the restart of each joining replica, none of which {@link #isBehindSinceRestart}. */
    void onJoining(BrokerGroup before, SyncStateSet next) {
        for (Replica replica : before.replicas().values()) {
            ReplicaKey key = new ReplicaKey(before.key(), replica.id());
            boolean joins =
                    next.contains(replica.id()) && !before.syncStateSet().contains(replica.id());
            if (joins && replica.mark().hasRestarted() && liveness.hasReported(key)) {
                caughtUp(key, replica);
            }
        }
    }

    private void caughtUp(ReplicaKey key, Replica replica) {
        goals.remove(key);
        record(
                key,
                replica.mark(),
                markOf(key, LogMark.NONE, viewOf(key.group()).of(key.id())));
    }

    /** The records of an election, and after them those that belong to it. */
    List<MetadataRecord> withElection(BrokerGroup before, List<MetadataRecord> election) {
        MetadataRecord.MasterChanged change = (MetadataRecord.MasterChanged) election.get(0);
        LivenessView live = viewOf(before.key());
        List<MetadataRecord> records = new ArrayList<>(election);
        OpenPromotion.after(before, live, change)
                .ifPresent(open -> records.add(new MetadataRecord.PromotionChanged(before.key(), Optional.of(open))));
        change.master().ifPresent(winner -> {
            // The winner's log is the group's from now on, however long it is.
            before.replicas().keySet().forEach(id -> goals.remove(new ReplicaKey(before.key(), id)));
            LogMark old = before.replicas().get(winner).mark();
            LogMark mark =
                    old.hasRestarted() ? markOf(new ReplicaKey(before.key(), winner), old, live.of(winner)) : old;
            if (!mark.equals(old)) {
                records.add(new MetadataRecord.ReplicaLogMarked(before.key(), winner, mark));
            }
        });
        return records;
    }

    @Override
    public long dueMs() {
        return outdated.isEmpty() ? Long.MAX_VALUE : dueMs;
    }

    @Override
    public void advance() {
        if (clock.nowMs() < dueMs()) {
            return;
        }
        dueMs = clock.nowMs() + PERIOD_MS;
        List<GroupKey> due = outdated.stream().limit(MOST_GROUPS_A_PERIOD).toList();
        due.forEach(outdated::remove);
        due.forEach(key -> log.group(key).ifPresent(this::update));
    }

    private void update(BrokerGroup group) {
        LivenessView live = viewOf(group.key());
        for (Replica replica : group.replicas().values()) {
            ReplicaKey key = new ReplicaKey(group.key(), replica.id());
            record(key, replica.mark(), newestMark(key, replica.mark(), live));
        }
    }

    /** A report from before this leadership may be older than what another leader has recorded since. */
    private LogMark newestMark(ReplicaKey key, LogMark recorded, LivenessView live) {
        ReplicaReport report = live.of(key.id());
        boolean fresh = report.maxOffset() >= 0 && clock.nowMs() - report.silentMs() >= leadingSinceMs;
        return fresh && !recorded.hasRestarted() ? markOf(key, recorded, report) : recorded;
    }

    private LogMark markOf(ReplicaKey key, LogMark recorded, ReplicaReport report) {
        long written = Math.max(0, report.maxOffset());
        long reported = report.candidacy().durableOffset();
        long durable = reported >= 0 ? reported : durableByAge(key, recorded, report);
        return new LogMark(
                written, Math.min(durable, written), 0, report.candidacy().awaitsLease());
    }

    private long durableByAge(ReplicaKey key, LogMark recorded, ReplicaReport report) {
        long heardAtMs = clock.nowMs() - report.silentMs();
        Unflushed oldest = unflushed.get(key);
        boolean flushed = oldest != null && heardAtMs - oldest.sinceMs >= FLUSHED_AFTER_MS;
        if (oldest == null
                || flushed
                || report.maxOffset() < oldest.offset
                || oldest.offset <= recorded.durableOffset()) {
            unflushed.put(key, new Unflushed(Math.max(0, report.maxOffset()), heardAtMs));
        }
        return flushed ? oldest.offset : recorded.durableOffset();
    }

    private void record(ReplicaKey key, LogMark recorded, LogMark mark) {
        if (!mark.equals(recorded)) {
            log.append(List.of(new MetadataRecord.ReplicaLogMarked(key.group(), key.id(), mark)));
        }
    }

    /** Forgets a replica that has restarted, or was removed. */
    public void forget(ReplicaKey key) {
        goals.remove(key);
        unflushed.remove(key);
    }

    private LivenessView viewOf(GroupKey group) {
        return liveness.view(group, clock.nowMs());
    }
}
