package io.mqcontroller.server.messages;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.GroupsOverview;
import io.mqcontroller.controller.api.GroupsOverview.Life;
import io.mqcontroller.controller.reports.BrokersReport;
import io.mqcontroller.controller.reports.ProblemReport;
import io.mqcontroller.controller.reports.ProblemReport.Noted;
import io.mqcontroller.controller.reports.StateMessages;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.proto.controller.BrokerLife;
import io.mqcontroller.proto.controller.BrokersReply;
import io.mqcontroller.proto.controller.GroupBrokers;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes and reads what a leader tells the other controllers of all brokers. */
public final class BrokersAnswers {
    private BrokersAnswers() {}

    public static BrokersReply of(GroupsOverview overview, ControllerView view, ProblemReport problems) {
        BrokersReply.Builder reply = BrokersReply.newBuilder()
                .setProblems(problems.summary())
                .setReplicasDead(Math.max(0, view.replicas() - view.replicasAlive()));
        if (view.agents().longestLagMs() >= 0) {
            reply.setLongestLagMs(view.agents().longestLagMs());
        }
        overview.metadata().groups().values().forEach(group -> add(reply, group, overview, problems));
        return reply.build();
    }

    private static void add(
            BrokersReply.Builder reply, BrokerGroup group, GroupsOverview overview, ProblemReport problems) {
        Noted problem = problems.groups().get(group.key());
        GroupBrokers.Builder message = GroupBrokers.newBuilder().setGroup(StateMessages.of(group.key()));
        boolean well = problem == null;
        for (Map.Entry<BrokerId, Life> broker : overview.livesOf(group).entrySet()) {
            Life life = broker.getValue().rounded();
            well &= life.equals(Life.WELL);
            message.addBrokers(BrokerLife.newBuilder()
                    .setBrokerId(broker.getKey().value())
                    .setAlive(life.alive())
                    .setLagMs(life.lagMs())
                    .setLagBytes(life.lagBytes())
                    .setZone(life.zone())
                    .setNoFailover(life.takeover().noFailover())
                    .setNoSwitchover(life.takeover().noSwitchover())
                    .setMinInSyncReplicas(life.takeover().minInSyncReplicas()));
        }
        if (problem != null) {
            message.setProblem(problem.reason().name()).setSinceWallMs(problem.sinceWallMs());
        }
        if (!well) {
            reply.addGroups(message);
        }
    }

    /** @throws IllegalArgumentException if the leader is newer, and tells of something that this version does not know */
    public static BrokersReport read(BrokersReply reply) {
        Map<GroupKey, SortedMap<BrokerId, Life>> lives = new HashMap<>();
        Map<GroupKey, Noted> problems = new HashMap<>();
        for (GroupBrokers group : reply.getGroupsList()) {
            GroupKey key = StateMessages.keyOf(group.getGroup());
            SortedMap<BrokerId, Life> its = new TreeMap<>();
            group.getBrokersList()
                    .forEach(broker -> its.put(
                            new BrokerId(broker.getBrokerId()),
                            new Life(
                                    broker.getAlive(),
                                    broker.getLagMs(),
                                    broker.getLagBytes(),
                                    broker.getZone(),
                                    new GroupsOverview.Takeover(
                                            broker.getNoFailover(),
                                            broker.getNoSwitchover(),
                                            Math.max(1, broker.getMinInSyncReplicas())))));
            lives.put(key, its);
            if (!group.getProblem().isEmpty()) {
                problems.put(key, new Noted(Reason.valueOf(group.getProblem()), group.getSinceWallMs()));
            }
        }
        return new BrokersReport(
                lives,
                new ProblemReport(reply.getProblems(), problems),
                reply.getReplicasDead(),
                reply.hasLongestLagMs() ? reply.getLongestLagMs() : -1);
    }
}
