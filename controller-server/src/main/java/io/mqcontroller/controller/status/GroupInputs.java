package io.mqcontroller.controller.status;

import io.mqcontroller.controller.decide.ElectionPolicy;
import io.mqcontroller.controller.decide.GroupAssessment.Finding;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.liveness.Absence;
import io.mqcontroller.controller.liveness.AgentCondition;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.ReplicaState;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.Flapping;
import io.mqcontroller.proto.controller.ReplicaSettings;
import io.mqcontroller.proto.controller.SlaveLag;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Holds everything on which the periodic status of a group depends. It has no ages or counters, so it stays equal while nothing
 * happens to the group, and the status is reused for that long. A rule that reads something else needs a component here;
 * {@code PeriodicStatusTest} finds a missing one.
 *
 * @param replicas in the order of their ids
 * @param particulars likewise; none are known on a follower
 * @param logs the replicas' reports without their ages, only while their offsets decide which replica can be elected
 * @param checks the results of the rules that compare the agents' counters, only while an agent has a finding
 */
@NullMarked
record GroupInputs(
        Cluster cluster,
        BrokerGroup group,
        Optional<ElectionPause> pause,
        Lifecycle lifecycle,
        Flapping flapping,
        Optional<BrokerId> switchingTo,
        List<OfReplica> replicas,
        List<Particulars> particulars,
        Optional<LivenessView> logs,
        Optional<Checks> checks) {

    int indexOf(BrokerId id) {
        return group.replicas().headMap(id).size();
    }

    /** The same inputs with an equal list, which other groups share. */
    GroupInputs sharing(List<OfReplica> equal) {
        return new GroupInputs(
                cluster, group, pause, lifecycle, flapping, switchingTo, equal, particulars, logs, checks);
    }

    /**
     * Holds what all groups have in common.
     *
     * @param withOneReplica the names in {@code groupsWithOneReplica}
     */
    record Cluster(boolean leading, ElectionPolicy policy, Quorum quorum, Set<String> withOneReplica) {
        boolean expectsOneReplica(GroupKey group) {
            return !withOneReplica.isEmpty()
                    && (withOneReplica.contains(group.brokerName()) || withOneReplica.contains(group.toString()));
        }
    }

    /**
     * Holds the soft state of one replica.
     *
     * @param starting whether it is down, but loading its store
     * @param heard whether this leader has ever had a heartbeat of it
     * @param epochIsAhead whether its log has a newer epoch than the recorded one
     * @param drainIsOld whether it has been drained for longer than maintenance takes
     * @param copies the addresses of rejected brokers with its identity
     * @param settings empty if no central setting concerns it
     */
    record OfReplica(
            BrokerId id,
            ReplicaState state,
            boolean starting,
            boolean heard,
            Fitness fitness,
            boolean epochIsAhead,
            boolean lacksBacklog,
            boolean drainIsOld,
            String zone,
            Link link,
            SlaveLag roughLag,
            List<String> copies,
            Optional<AgentCondition> agent,
            Optional<ReplicaSettings> settings) {
        boolean isAlive() {
            return state != ReplicaState.DEAD && state != ReplicaState.UNKNOWN;
        }
    }

    /**
     * Holds the soft state of a replica that differs between groups even if they have the same {@link GroupShape}.
     *
     * @param source the IP address from which it connects, or ""
     */
    record Particulars(String source, long certificateExpiryMs, Optional<Absence> absence) {
        static final Particulars UNKNOWN = new Particulars("", 0, Optional.empty());
    }

    /** Says how a slave replicates, by its master's agent. */
    enum Link {
        NONE,
        CLOSE,
        TOO_FAR_FOR_A_SWITCHOVER
    }

    /** The last two lists have an element for each replica. */
    record Checks(List<Finding> problems, List<Optional<Unfitness>> unfitness, List<Boolean> canTakeOver) {}
}
