package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.api.GroupsOverview;
import io.mqcontroller.controller.api.SlaveLag;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.GroupAssessor;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gathers a {@link GroupsOverview}. */
public final class GroupReporter {
    /** A shorter lag may be the time between two heartbeats. */
    private static final long LEAST_BY_HEARTBEATS_MS = 3_000;

    private static final SlaveLag NONE = new SlaveLag(0, 0, 0, 0, SlaveLag.Source.CONNECTED);

    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final SlaveLags lags;
    private final GroupAssessor assessor;
    private final LoopClock clock;

    public GroupReporter(
            DecisionLog log, ReplicaLiveness liveness, SlaveLags lags, GroupAssessor assessor, LoopClock clock) {

        this.assessor = assessor;
        this.log = log;
        this.liveness = liveness;
        this.lags = lags;
        this.clock = clock;
    }

    /** The overview without liveness. */
    public GroupsOverview overview() {
        return new GroupsOverview(log.committed().metadata(), log.isLeading(), log.term(), log.leader(), Map.of());
    }

    /** The liveness of these groups' replicas; empty if this member does not lead. */
    public Map<GroupKey, SortedMap<BrokerId, GroupsOverview.Life>> livesOf(List<BrokerGroup> groups) {
        Map<GroupKey, SortedMap<BrokerId, GroupsOverview.Life>> lives = new HashMap<>();
        if (log.isLeading()) {
            groups.forEach(group -> lives.put(group.key(), livesOf(group)));
        }
        return lives;
    }

    private SortedMap<BrokerId, GroupsOverview.Life> livesOf(BrokerGroup group) {
        SortedMap<BrokerId, GroupsOverview.Life> lives = new TreeMap<>();
        GroupAssessment assessment = assessor.assess(group);
        for (BrokerId id : group.replicas().keySet()) {
            boolean alive = liveness.isAlive(group.key(), id);
            SlaveLag lag = group.isMaster(id) ? NONE : lags.of(group, id, clock.nowMs());
            boolean tellable = lag.source() != SlaveLag.Source.HEARTBEATS || lag.ms() >= LEAST_BY_HEARTBEATS_MS;
            String zone = liveness.zoneOf(new ReplicaKey(group.key(), id));
            lives.put(
                    id,
                    new GroupsOverview.Life(
                            alive,
                            tellable ? lag.ms() : Math.min(lag.ms(), 0),
                            lag.bytes(),
                            zone,
                            takeover(assessment, id)));
        }
        return lives;
    }

    private static GroupsOverview.Takeover takeover(GroupAssessment assessment, BrokerId id) {
        BrokerGroup group = assessment.group();
        boolean slave = !group.isMaster(id)
                && group.syncStateSet().contains(id)
                && assessment.live().isAlive(id);
        // An unmodified master never switches over. The console knows that, and flags would keep such groups from
        // counting as well.
        boolean planned = slave && group.masterReplica().filter(Replica::agent).isPresent();
        return new GroupsOverview.Takeover(
                slave && !assessment.canTakeOver(id),
                planned
                        && assessment
                                .whyNoSwitchover(id, GroupAssessment.Options.DEFAULT)
                                .isPresent(),
                assessment.minInSyncReplicas(id));
    }
}
