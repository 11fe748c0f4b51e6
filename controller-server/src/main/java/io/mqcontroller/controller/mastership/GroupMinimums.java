package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.replication.StorageFormat;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides and records the {@code minInSyncReplicas} of brokers that have no value of their own. It is 2 from the moment at which three
 * replicas are in sync, and until fewer than three could be. Otherwise it is 1, because a pair with a minimum of 2 could not fail over.
 *
 * <p>Registrations alone do not raise it: a lost store leaves a dead id behind, and a new third replica may replicate for hours.
 */
@NullMarked
public final class GroupMinimums {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMinimums.class);
    private static final int REPLICAS = 3;
    private static final int RAISED = 2;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;

    public GroupMinimums(LoopClock clock, DecisionLog log, ReplicaLiveness liveness, AgentStatuses agents) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.agents = agents;
    }

    /** Returns the group's minimum for the response to a heartbeat that has been taken in, and records it if it has changed. */
    public int update(BrokerGroup group) {
        int minimum = decide(group);
        if (minimum != group.minimum() && log.mayWrite(StorageFormat.MINIMUMS_AND_ADMISSIONS)) {
            log.append(List.of(new MetadataRecord.MinimumChanged(group.key(), minimum)));
            LOG.atInfo()
                    .addKeyValue("group", group.key())
                    .addKeyValue("minInSyncReplicas", minimum)
                    .log("event=group_minimum_changed");
        }
        return minimum;
    }

    private int decide(BrokerGroup group) {
        if (group.syncStateSet().members().size() >= REPLICAS) {
            return RAISED;
        }
        if (group.replicas().size() < REPLICAS) {
            return 1;
        }
        LivenessView live = liveness.view(group.key(), clock.nowMs());
        List<BrokerId> possibleMembers = group.replicas().keySet().stream()
                .filter(id -> live.of(id).fitness() != Fitness.LEARNER)
                .toList();
        if (possibleMembers.size() < REPLICAS) {
            return 1;
        }
        // Brokers know what the record may lack: it cannot be written during an upgrade, and a restore returns to an
        // older one. This also keeps a configured minimum whose line is removed while a replica is out of sync.
        boolean enforced = possibleMembers.stream()
                .anyMatch(id -> live.isAlive(id) && agents.factsOf(group, id).minInSyncReplicas() >= RAISED);
        return enforced ? RAISED : group.minimum();
    }
}
