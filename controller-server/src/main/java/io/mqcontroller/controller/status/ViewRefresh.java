package io.mqcontroller.controller.status;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.FlappingBrake;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.status.GroupStatusBuilder.Judged;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.GroupStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Keeps the {@link ControllerView} fresh. A pass reads the inputs of every group, and builds a status only where they have changed.
 *
 * <p>Each turn of the loop does a slice of the pass, so that heartbeats and elections never wait for all groups. A slice is bounded by
 * its work, because one failure can change every group. Passes are rarer with very many groups, which bounds their share of the loop.
 */
@NullMarked
public final class ViewRefresh {
    private static final long INTERVAL_MS = 1_000;
    private static final int GROUPS_AN_INTERVAL = 20_000;

    /** Work is counted in readings of a quiet group, which take several microseconds. */
    private static final int WORK_A_TURN = 400;

    private static final int MAX_WAITING = 64;
    private static final int WORK_OF_BUILDING = 3;
    private static final int WORK_OF_CHECKS = 10;
    private static final int WORK_OF_JUDGING = 25;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final FlappingBrake brake;
    private final GroupReader reader;
    private final GroupStatusBuilder builder;

    /** The newest result for each group. It outlasts an abandoned pass, so that no work is lost. */
    private final Map<GroupKey, Judged> judged = new HashMap<>();

    /** The problems that the last pass has put into words. */
    private Map<GroupKey, Explained> explained = Map.of();

    /** What waits for a new view, the oldest first. */
    private final List<Runnable> waiting = new ArrayList<>();

    private ControllerView view = ControllerView.EMPTY;
    private PSortedMap<GroupKey, GroupStatus> statuses = TreePMap.empty();
    private GroupInputs.@Nullable Cluster clusterOfView;
    private @Nullable Pass underWay;
    private long dueMs = Long.MIN_VALUE;
    private long asOfMs;

    private record Explained(Judged judged, GroupProblem problem) {}

    public ViewRefresh(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            AgentStatuses agents,
            FlappingBrake brake,
            GroupReader reader,
            GroupStatusBuilder builder) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.agents = agents;
        this.brake = brake;
        this.reader = reader;
        this.builder = builder;
    }

    public ControllerView view() {
        return view;
    }

    /** The monotonic time before which nothing in the view was read. */
    public long asOfMs() {
        return asOfMs;
    }

    public long dueMs() {
        return dueMs;
    }

    /** Begins a new pass immediately, because the leader, the configuration or the whole state has changed. */
    public void beginAnew() {
        underWay = null;
        dueMs = clock.nowMs();
    }

    /** Runs the action when the view has only what was read after this call. Returns false, and does not, if too many wait. */
    public boolean afterNextPass(Runnable action) {
        if (waiting.size() >= MAX_WAITING) {
            return false;
        }
        dueMs = clock.nowMs();
        return waiting.add(action);
    }

    /** The newest result for the group, whose inputs may be outdated. */
    Optional<Judged> lastOf(GroupKey group) {
        return Optional.ofNullable(judged.get(group));
    }

    /** Does what is due in this turn. */
    public void advance() {
        if (clock.nowMs() < dueMs) {
            return;
        }
        GroupInputs.Cluster cluster = reader.readCluster();
        if (underWay == null && waiting.isEmpty() && isIdle(cluster)) {
            asOfMs = clock.toMonotonic(clock.nowMs());
            dueMs = clock.nowMs() + INTERVAL_MS;
            return;
        }
        Pass pass = underWay == null ? new Pass(cluster) : underWay;
        underWay = pass;
        if (pass.advance()) {
            pass.publish();
            underWay = null;
            for (int i = 0; i < pass.awaitedBy; i++) {
                waiting.removeFirst().run();
            }
            long intervalMs = Math.max(INTERVAL_MS, INTERVAL_MS * statuses.size() / GROUPS_AN_INTERVAL);
            dueMs = clock.nowMs() + (waiting.isEmpty() ? intervalMs : 0);
        }
    }

    /** A follower's view has no liveness, so it changes only with the replicated state. */
    @SuppressWarnings("ReferenceEquality") // The state is immutable, and too large to compare.
    private boolean isIdle(GroupInputs.Cluster cluster) {
        return !cluster.leading()
                && cluster.equals(clusterOfView)
                && view.metadata() == log.committed().metadata()
                && view.leader().equals(log.leader());
    }

    /** Visits the groups that existed when it began. */
    private final class Pass {
        private final GroupInputs.Cluster cluster;
        private final int awaitedBy = waiting.size();
        private final long beganMs = clock.toMonotonic(clock.nowMs());
        private final ClusterMetadata metadata = log.committed().metadata();
        private final Iterator<BrokerGroup> left = metadata.groups().values().iterator();
        private final Iterator<Map.Entry<GroupKey, GroupStatus>> known =
                statuses.entrySet().iterator();
        private Map.@Nullable Entry<GroupKey, GroupStatus> nextKnown = known.hasNext() ? known.next() : null;
        private final List<GroupStatus> visited =
                new ArrayList<>(metadata.groups().size());
        private final List<List<ReplicaCounters>> counters =
                new ArrayList<>(metadata.groups().size());
        private final Map<GroupKey, Explained> explainedNow = new HashMap<>();
        private final ProblemSummary summary = new ProblemSummary();
        private final Tally tally = new Tally(agents);
        private int work;

        Pass(GroupInputs.Cluster cluster) {
            this.cluster = cluster;
        }

        /** Does one slice, and returns whether the pass is complete. */
        @SuppressWarnings("ReferenceEquality") // Only saves a lookup.
        boolean advance() {
            // Liveness is read as it is now, so it must be compared with the groups as they are now.
            ClusterMetadata now = log.committed().metadata();
            for (work = 0; work < WORK_A_TURN && left.hasNext(); work++) {
                BrokerGroup group = left.next();
                visit(now == metadata ? group : now.group(group.key()).orElse(group), now);
            }
            for (; work < WORK_A_TURN && !left.hasNext() && nextKnown != null; work++) {
                forgetNextKnown();
            }
            return !left.hasNext() && nextKnown == null;
        }

        private void visit(BrokerGroup group, ClusterMetadata state) {
            GroupKey key = group.key();
            GroupReader.Reading reading = reader.read(group, state);
            if (forgetDeadAgents(reading.inputs())) {
                reading = reader.read(group, state);
            }
            work += reading.inputs().checks().isPresent() ? WORK_OF_CHECKS : 0;
            Judged result = judge(reading.inputs());
            keep(key, result.status());
            visited.add(result.status());
            counters.add(reading.counters());
            tally.add(reading);
            summary.add(key, result.status(), () -> explain(key, result));
        }

        /** Returns whether there were any. What a dead replica has reported no longer holds. */
        private boolean forgetDeadAgents(GroupInputs inputs) {
            boolean found = false;
            for (GroupInputs.OfReplica replica : inputs.replicas()) {
                if (!replica.isAlive() && replica.agent().isPresent()) {
                    agents.forget(new ReplicaKey(inputs.group().key(), replica.id()));
                    found = true;
                }
            }
            return found;
        }

        private Judged judge(GroupInputs inputs) {
            Judged before = judged.get(inputs.group().key());
            if (before != null && before.inputs().equals(inputs)) {
                return before;
            }
            long judgements = builder.judgements();
            Judged built = builder.build(inputs, Optional.ofNullable(before));
            work += WORK_OF_BUILDING + (builder.judgements() > judgements ? WORK_OF_JUDGING : 0);
            judged.put(inputs.group().key(), built);
            return built;
        }

        /** Both the groups and the known statuses come in order, so an unchanged group needs no lookup in the tree. */
        @SuppressWarnings("ReferenceEquality") // The builder returns the same object for an equal status.
        private void keep(GroupKey key, GroupStatus status) {
            while (nextKnown != null && nextKnown.getKey().compareTo(key) < 0) {
                forgetNextKnown();
                work++;
            }
            GroupStatus before = nextKnown != null && nextKnown.getKey().equals(key)
                    ? takeNextKnown().getValue()
                    : null;
            if (before != status) {
                statuses = statuses.plus(key, status);
            }
        }

        private void forgetNextKnown() {
            GroupKey removed = takeNextKnown().getKey();
            statuses = statuses.minus(removed);
            judged.remove(removed);
        }

        private Map.Entry<GroupKey, GroupStatus> takeNextKnown() {
            Map.Entry<GroupKey, GroupStatus> taken = Objects.requireNonNull(nextKnown);
            nextKnown = known.hasNext() ? known.next() : null;
            return taken;
        }

        @SuppressWarnings("ReferenceEquality") // A result is replaced whenever its inputs change.
        private GroupProblem explain(GroupKey key, Judged result) {
            Explained words = explained.get(key);
            if (words == null || words.judged() != result) {
                work += WORK_OF_CHECKS;
                words = new Explained(
                        result, builder.explain(result, result.status().getProblem(), ""));
            }
            if (explainedNow.size() < 10 * ProblemSummary.MAX_EXPLAINED) {
                explainedNow.put(key, words);
            }
            return words.problem();
        }

        void publish() {
            int starting = agents.starting()
                    .matching((key, address) -> !isAlive(key, address), clock.nowMs())
                    .size();
            GroupProblems problems = summary.build(
                    metadata,
                    cluster.leading(),
                    cluster.leading() || log.leader().isPresent(),
                    starting);
            // Locals, so that the view does not keep this pass in memory.
            List<GroupStatus> all = visited;
            List<List<ReplicaCounters>> measured = counters;
            view = new ControllerView(
                    metadata,
                    cluster.leading(),
                    log.term(),
                    log.leader(),
                    statuses,
                    wanted -> IntStream.range(0, all.size())
                            .mapToObj(i -> ReplicaCounters.addTo(all.get(i), measured.get(i), wanted)),
                    problems.equals(view.summary()) ? view.summary() : problems,
                    tally.totals(),
                    tally.recentSends(),
                    liveness.waiting().all(clock.nowMs()),
                    log.inflightProposals(),
                    log.pendingReplies());
            brake.forgetOld();
            explained = explainedNow;
            clusterOfView = cluster;
            asOfMs = beganMs;
        }

        private boolean isAlive(GroupKey key, String address) {
            return metadata.group(key).stream()
                    .flatMap(group -> group.replicas().values().stream())
                    .anyMatch(replica -> replica.address().equals(address) && liveness.isAlive(key, replica.id()));
        }
    }
}
