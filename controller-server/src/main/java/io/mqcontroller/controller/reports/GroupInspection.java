package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.api.AgentStatus;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.GroupDetails;
import io.mqcontroller.controller.api.SlaveLag;
import io.mqcontroller.controller.decide.Candidates;
import io.mqcontroller.controller.decide.ElectionPolicy.Ballot;
import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.decide.SurvivalRules;
import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LivenessDetails;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.Elections;
import io.mqcontroller.controller.mastership.LogContradictions;
import io.mqcontroller.controller.mastership.MasterLeases;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Durability;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.controller.state.Explanation.Why;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports details of groups to operators, and what keeps replicas from being master or in sync. */
public final class GroupInspection {
    static final int MAX_PAGE = 500;

    private final LoopClock clock;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final MasterLeases leases;
    private final AgentStatuses agents;
    private final LogContradictions logs;
    private final SlaveLags lags;
    private final GroupProblemFinder problems;

    public GroupInspection(
            LoopClock clock,
            ReplicaLiveness liveness,
            Elections elections,
            MasterLeases leases,
            AgentStatuses agents,
            LogContradictions logs,
            SlaveLags lags,
            GroupProblemFinder problems) {
        this.clock = clock;
        this.liveness = liveness;
        this.elections = elections;
        this.leases = leases;
        this.agents = agents;
        this.logs = logs;
        this.lags = lags;
        this.problems = problems;
    }

    public GroupDetails.Page page(ClusterMetadata state, GroupQuery query) {
        int limit = query.limit() <= 0 ? MAX_PAGE : Math.min(query.limit(), MAX_PAGE);
        problems.refreshCopies();
        List<BrokerGroup> found = new ArrayList<>();
        state.groups().forEach((key, group) -> {
            if (found.size() <= limit && matches(query, key)) {
                found.add(group);
            }
        });
        boolean more = found.size() > limit;
        return new GroupDetails.Page(
                found.subList(0, more ? limit : found.size()).stream()
                        .map(group -> details(group, state))
                        .toList(),
                more);
    }

    private static boolean matches(GroupQuery query, GroupKey key) {
        return (query.cluster().isEmpty() || query.cluster().equals(key.cluster()))
                && (query.brokerName().isEmpty() || query.brokerName().equals(key.brokerName()))
                && query.after().map(after -> key.compareTo(after) > 0).orElse(true);
    }

    /** Prefers the reason that the replica's agent reports. */
    private Explanation whyNotInSync(BrokerGroup group, BrokerId id, boolean alive) {
        boolean out = group.master().isPresent() && !group.syncStateSet().contains(id);
        String unfit = out && alive ? agents.unfit(new ReplicaKey(group.key(), id)) : "";
        return unfit.isEmpty() ? logs.whyNotInSync(group, id) : Explanation.of(Why.AGENT_SAYS, unfit, "text", unfit);
    }

    /** Why the replica can't become master now, if it can't. */
    private Explanation whyNotMaster(BrokerGroup group, LivenessView live, BrokerId id) {
        if (elections.policy().choose(group, live, Ballot.only(id)).isEmpty()) {
            return EligibilityReport.explain(group, live, id, agents.unfit(new ReplicaKey(group.key(), id)));
        }
        return group.replicas().get(id).drained()
                ? Explanation.of(Why.DRAINED, "it is being drained")
                : Explanation.NONE;
    }

    /** Why a group that needs an election has none yet, if it needs one. */
    private Explanation whyNoMaster(BrokerGroup group, LivenessView live) {
        if (live.isMasterAlive(group)) {
            return Explanation.NONE;
        } else if (!elections.whyHeldBack(group).isEmpty()) {
            return elections.whyHeldBack(group);
        } else if (elections.policy().choose(group, live, Ballot.OPEN).isEmpty()) {
            return EligibilityReport.explainNobody(group, live);
        } else if (!group.everElected()) {
            String why = elections.whyFirstElectionWaits(group);
            return why.isEmpty() ? Explanation.NONE : Explanation.of(Why.FIRST_ELECTION_WAITS, why);
        }
        long leaseMs = leases.leftMs(group, clock.nowMs());
        return leaseMs == 0
                ? Explanation.NONE
                : Explanation.of(
                        Why.LEASE_RUNS,
                        "the master " + group.master().orElseThrow() + " of " + group.key()
                                + " may accept writes until its lease expires in " + leaseMs
                                + " ms; then another replica is elected",
                        "master",
                        group.master().orElseThrow(),
                        "ms",
                        leaseMs);
    }

    private GroupDetails details(BrokerGroup group, ClusterMetadata state) {
        LivenessView live = liveness.view(group.key(), clock.nowMs());
        List<GroupDetails.OfReplica> replicas = new ArrayList<>();
        for (BrokerId id : group.replicas().keySet()) {
            ReplicaKey key = new ReplicaKey(group.key(), id);
            LivenessDetails life = liveness.lifeOf(key);
            Optional<AgentStatus.Slave> asSlave = group.master()
                    .flatMap(master -> agents.of(new ReplicaKey(group.key(), master)))
                    .flatMap(said -> said.status().slaves().stream()
                            .filter(slave -> slave.id().equals(id))
                            .findFirst());
            replicas.add(new GroupDetails.OfReplica(
                    group.replicas().get(id),
                    live.of(id),
                    life.haAddress(),
                    life.confirmOffset(),
                    life.timeoutMs(),
                    life.through(),
                    whyNotMaster(group, live, id),
                    whyNotInSync(group, id, live.isAlive(id)),
                    agents.of(key),
                    asSlave,
                    group.isMaster(id) ? SlaveLag.UNKNOWN : lags.of(group, id, clock.nowMs()),
                    problems.copiesOf(key),
                    agents.unfit(key),
                    new Candidates(group, live).lacksBacklog(id),
                    agents.zoneOf(key),
                    live.isAlive(id) && agents.registeredMs(key) > 0
                            ? agents.registeredMs(key) + live.of(id).silentMs()
                            : 0));
        }
        return new GroupDetails(
                group,
                leases.leftMs(group, clock.nowMs()),
                leases.table().isGivenBack(group),
                whyNoMaster(group, live),
                replicas,
                problems.find(group, clock.nowMs()),
                state.pauseOf(group),
                new SurvivalRules(
                                group, live, id -> durabilityOf(group, id), elections.policy() instanceof UncleanPolicy)
                        .verdicts(),
                elections.flappingOf(group.key()));
    }

    private Optional<Durability> durabilityOf(BrokerGroup group, BrokerId id) {
        return agents.of(new ReplicaKey(group.key(), id))
                .flatMap(agent -> agent.status().durability());
    }
}
