package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RaftStatus.FollowerStatus;
import io.mqcontroller.raft.core.Rejection;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.core.SnapshotMetadata;
import io.mqcontroller.raft.node.ProposalResult;
import io.mqcontroller.raft.node.RaftListener;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Metrics of Raft: role, log, commits, snapshots, and the lag of each follower. */
public final class RaftMetrics implements RaftListener {
    public static final String FSYNC = "fsync.duration";

    private final Metrics metrics;
    private final Timer syncs;
    private final Timer commits;
    private final Map<Rejection, Counter> refused = new EnumMap<>(Rejection.class);
    private final Counter unknown;
    private final Counter mailboxFull;
    private final Counter leaderChanges;
    private final Counter snapshotsInstalled;
    private final ApacheNames apache;
    /** Only the Raft thread reads and writes it. */
    private Optional<NodeId> leader = Optional.empty();

    public RaftMetrics(Metrics metrics) {
        this(metrics, ApacheNames.NONE);
    }

    public RaftMetrics(Metrics metrics, ApacheNames apache) {
        this.apache = apache;
        this.metrics = metrics;
        this.syncs = metrics.timer(FSYNC, "Latency of a write to the Raft log, including its fsync.");
        this.commits = metrics.timer(
                "commit.duration", "Time from a proposal on this controller until it is committed and applied.");
        for (Rejection reason : Rejection.values()) {
            refused.put(reason, failed(reason.name().toLowerCase(Locale.ROOT)));
        }
        this.unknown = failed("unknown_outcome");
        this.mailboxFull = metrics.counter(
                "raft.mailbox.full", "Requests and messages rejected because a queue of the Raft thread was full.");
        this.leaderChanges = metrics.counter("leader.changes", "Leader changes seen by this controller.");
        this.snapshotsInstalled =
                metrics.counter("snapshots.installed", "Snapshots received from a leader and installed.");
    }

    /**
     * Adds the gauges that are read from the node's status. The series of the other members come and go with the
     * configuration.
     */
    public void watch(Supplier<RaftStatus> status) {
        gauge(
                "has.leader",
                "1 if this controller knows a leader, otherwise 0.",
                status,
                s -> s.leader().isPresent() ? 1 : 0);
        gauge(
                "is.leader",
                "1 if this controller is the leader and ready to serve, otherwise 0.",
                status,
                s -> s.role() == RoleName.LEADER && s.ready() ? 1 : 0);
        gauge("term", "Current Raft term.", status, RaftStatus::term);
        gauge(
                "commit.index",
                "Index of the last Raft log entry known to be committed.",
                status,
                RaftStatus::commitIndex);
        gauge(
                "applied.index",
                "Index of the last Raft log entry that this controller has applied.",
                status,
                RaftStatus::appliedIndex);
        gauge(
                "last.index",
                "Index of the last entry in this controller's Raft log.",
                status,
                s -> s.last().index());
        gauge(
                "durable.index",
                "Index of the last Raft log entry on this controller's disk.",
                status,
                RaftStatus::durableIndex);
        gauge(
                "snapshot.index",
                "Index of the last entry in the latest snapshot.",
                status,
                s -> s.snapshot().index());
        gauge(
                "store.recovering",
                "1 while this controller recovers a corrupt store from the leader and does not vote, otherwise 0.",
                status,
                s -> s.health().recovering() ? 1 : 0);
        gauge(
                "disk.impaired",
                "1 if the disk is full or too slow for a leader, otherwise 0.",
                status,
                s -> s.health().impaired() ? 1 : 0);
        metrics.gauge(
                "cluster.voters",
                "",
                "Voting controllers in the membership that this controller knows.",
                status,
                s -> s.get().configuration().voters().size());
        metrics.gauge(
                "cluster.learners",
                "",
                "Non-voting controllers in the membership that this controller knows.",
                status,
                s -> s.get().configuration().learners().size());
        MultiGauge lag = metrics.multiGauge(
                "follower.lag.entries", "", "Raft log entries that this follower lacks. Leader only.");
        MultiGauge lagTime = metrics.multiGauge(
                "follower.lag",
                "seconds",
                "Time since this follower was last caught up; 0 if it still is. Leader only.");
        metrics.beforeEachPage(() -> {
            RaftStatus now = status.get();
            lag.register(ofEachFollower(now, f -> now.last().index() - f.matchIndex()), true);
            lagTime.register(ofEachFollower(now, follower -> follower.lagMs() / 1_000.0), true);
        });
    }

    private static List<MultiGauge.Row<?>> ofEachFollower(RaftStatus now, ToDoubleFunction<FollowerStatus> value) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (NodeId member : now.configuration().members().keySet()) {
            if (!member.equals(now.self())) {
                rows.add(MultiGauge.Row.of(Tags.of("peer", member.value()), ofFollower(now, member, value)));
            }
        }
        return rows;
    }

    private static double ofFollower(RaftStatus status, NodeId peer, ToDoubleFunction<FollowerStatus> value) {
        return status.followers().stream()
                .filter(follower -> follower.id().equals(peer))
                .mapToDouble(value)
                .findFirst()
                .orElse(Double.NaN);
    }

    private void gauge(String name, String help, Supplier<RaftStatus> status, ToDoubleFunction<RaftStatus> value) {
        metrics.gauge(name, "", help, status, s -> value.applyAsDouble(s.get()));
    }

    private Counter failed(String reason) {
        return metrics.counter(
                "proposals.failed",
                "Raft proposals that failed or whose outcome is unknown, by reason.",
                "reason",
                reason);
    }

    @Override
    public void onSynced(long durationNanos) {
        syncs.record(durationNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void onCommitted(long durationNanos) {
        commits.record(durationNanos, TimeUnit.NANOSECONDS);
        apache.onCommitted(durationNanos);
    }

    @Override
    public void onNotCommitted(ProposalResult result) {
        if (result instanceof ProposalResult.NotDone notDone) {
            refused.get(notDone.reason()).increment();
        } else {
            unknown.increment();
        }
        apache.onNotCommitted(!(result instanceof ProposalResult.NotDone));
    }

    @Override
    public void onMailboxFull(String what) {
        mailboxFull.increment();
    }

    @Override
    public void onRoleChanged(RoleName role, long term, Optional<NodeId> newLeader) {
        // A moment without a leader is no change if the same one comes back.
        if (newLeader.isPresent() && !newLeader.equals(leader)) {
            leader = newLeader;
            leaderChanges.increment();
        }
    }

    @Override
    public void onSnapshotInstalled(SnapshotMetadata snapshot) {
        snapshotsInstalled.increment();
    }
}
