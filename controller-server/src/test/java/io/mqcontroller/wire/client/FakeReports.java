package io.mqcontroller.wire.client;

import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.proto.controller.Assessment;
import io.mqcontroller.proto.controller.AssessmentOptions;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectionForecast;
import io.mqcontroller.proto.controller.Eligibility;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.SlaveLag;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Completes a test's report of a group with what a leader derives from it, so that a fixture need only state the replicas. */
@NullMarked
public final class FakeReports {
    private FakeReports() {}

    public static void completeGroups(ServerFrame.Builder reply, ClientFrame request) {
        AssessmentOptions options = request.getOperator().getGroups().getOptions();
        for (int i = 0; i < reply.getOperator().getGroups().getGroupsCount(); i++) {
            GroupsReply.Builder page = reply.getOperatorBuilder().getGroupsBuilder();
            page.setGroups(i, complete(page.getGroups(i), options));
        }
    }

    /** Leaves each part alone that the test has set. */
    public static GroupStatus complete(GroupStatus given, AssessmentOptions options) {
        GroupStatus.Builder group = given.toBuilder();
        if (!given.hasReplicaProblem()
                && given.hasProblem()
                && Reason.of(given.getProblem().getCode())
                        .map(Reason::isOfReplicas)
                        .orElse(true)) {
            group.setReplicaProblem(given.getProblem());
        }
        group.getReplicasBuilderList().stream()
                .filter(replica -> !replica.hasLag())
                .forEach(replica -> replica.setLag(lagOf(given, replica.build())));
        return assessed(group.build(), options);
    }

    private static SlaveLag.Builder lagOf(GroupStatus group, ReplicaStatus replica) {
        if (replica.getLagKnown()) {
            return SlaveLag.newBuilder()
                    .setBytes(replica.getLagBytes())
                    .setMs(replica.getLagMs())
                    .setSource(replica.getConnectedToMaster() ? LagSource.CONNECTED : LagSource.NOT_CONNECTED);
        }
        SlaveLag.Builder lag = SlaveLag.newBuilder().setSource(LagSource.HEARTBEATS);
        masterOf(group)
                .filter(master -> replica.getMaxOffset() >= 0 && master.getMaxOffset() >= replica.getMaxOffset())
                .ifPresent(master -> lag.setBytes(master.getMaxOffset() - replica.getMaxOffset()));
        return lag;
    }

    private static Optional<ReplicaStatus> masterOf(GroupStatus group) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getBrokerId() == group.getMaster())
                .findFirst();
    }

    private static boolean hasLiveMaster(GroupStatus group) {
        return masterOf(group).filter(ReplicaStatus::getAlive).isPresent();
    }

    private static GroupStatus assessed(GroupStatus group, AssessmentOptions options) {
        if (group.hasAssessment()) {
            return group;
        }
        String problem = group.getReplicaProblem().getCode();
        Assessment.Builder result = Assessment.newBuilder()
                .setAcceptsWrites(hasLiveMaster(group) && !problem.equals("MASTER_NOT_CONFIRMED"));
        if (!problem.isEmpty()) {
            result.addProblems(problem);
        } else if (!group.getReplicasList().stream().allMatch(ReplicaStatus::getAlive)) {
            result.addProblems("REPLICA_DEAD");
        } else if (group.getReplicasList().stream()
                .anyMatch(replica -> !replica.getLearner() && !isMember(group, replica))) {
            result.addProblems("REPLICA_NOT_IN_SYNC");
        }
        result.getOpenElectionBuilder().setObstacle(group.getTrouble()).setWinner(group.getMaster());
        for (ReplicaStatus replica : group.getReplicasList()) {
            result.putReplicas(
                    replica.getBrokerId(),
                    Eligibility.newBuilder()
                            .setSwitchoverObstacle(switchover(group, replica, options))
                            .setElection(election(group, replica, options.getMayLose()))
                            .build());
        }
        group.getReplicasList().stream()
                .filter(replica -> replica.getBrokerId() != group.getMaster()
                        && replica.getAlive()
                        && switchover(group, replica, options).isEmpty())
                .sorted(Comparator.comparing(ReplicaStatus::getLacksBacklog)
                        .thenComparing(replica -> !replica.getAgent())
                        .thenComparingInt(ReplicaStatus::getPriority)
                        .thenComparingLong(ReplicaStatus::getLagBytes))
                .forEach(replica -> result.addSuccessors(replica.getBrokerId()));
        group.getReplicasList().stream()
                .filter(replica ->
                        replica.getAlive() && (replica.getNotElectable().isEmpty() || isUnclean(replica)))
                .max(Comparator.comparing((ReplicaStatus replica) -> replica.getMaxOffset() > 0)
                        .thenComparing(replica -> !isUnclean(replica))
                        .thenComparingInt(replica -> Math.max(0, replica.getLastEpoch()))
                        .thenComparingLong(ReplicaStatus::getMaxOffset))
                .ifPresent(replica -> result.setUncleanSuccessor(replica.getBrokerId()));
        return group.toBuilder().setAssessment(result).build();
    }

    private static String switchover(GroupStatus group, ReplicaStatus replica, AssessmentOptions options) {
        String who = "replica " + replica.getBrokerId();
        if (replica.getBrokerId() == group.getMaster()) {
            return "";
        } else if (group.getMaster() == 0) {
            return "NO_MASTER: the group has no master to switch over from; use \"mqctl group elect\"";
        } else if (!isMember(group, replica)) {
            return "NOT_IN_SYNC: " + who + " is not in the SyncStateSet " + group.getSyncStateSetList();
        } else if (!replica.getNotElectable().isEmpty()
                && !replica.getNotElectableReason().getCode().equals("DRAINED")) {
            return "NOT_ELIGIBLE: " + who + ": " + replica.getNotElectable();
        } else if (replica.getDrained()) {
            return "DRAINED: " + who + " is being drained; undrain it first";
        } else if (replica.getLacksBacklog() && !options.getMayLose()) {
            return lacksBacklog(replica);
        } else if (masterOf(group).filter(ReplicaStatus::getAgent).isEmpty()) {
            return options.getMayLose()
                    ? ""
                    : "NEEDS_AGENT: the master runs without the agent, so messages that only the master has would be lost";
        } else if (!replica.getConnectedToMaster()) {
            return "NOT_CONNECTED: " + who + " is not replicating from the master";
        }
        long allowed = options.getMaxLagBytes() == 0
                ? GroupAssessment.Options.DEFAULT.maxLagBytes()
                : options.getMaxLagBytes();
        return replica.getLagBytes() > allowed
                ? "TOO_FAR_BEHIND: " + who + " lags by " + replica.getLagBytes() + " bytes, but --max-lag is " + allowed
                : "";
    }

    private static ElectionForecast.Builder election(GroupStatus group, ReplicaStatus replica, boolean mayLose) {
        ElectionForecast.Builder result = ElectionForecast.newBuilder();
        long id = replica.getBrokerId();
        boolean slave = id != group.getMaster();
        boolean unclean = !hasLiveMaster(group) && isUnclean(replica);
        if (slave && replica.getDrained()) {
            return result.setObstacle("replica " + id + " is being drained; undrain it first");
        } else if (!replica.getNotElectable().isEmpty() && !(mayLose && unclean)) {
            return result.setObstacle("replica " + id + " cannot become master: " + replica.getNotElectable());
        } else if (slave && replica.getLacksBacklog() && hasLiveMaster(group) && !mayLose) {
            return result.setObstacle(lacksBacklog(replica));
        }
        // With enableElectUncleanMaster, the leader reports a replica outside the set as electable.
        return result.setWinner(id)
                .setLoses(unclean
                        || (group.getEverElected() && !isMember(group, replica))
                        || (slave && replica.getLacksBacklog()));
    }

    private static boolean isMember(GroupStatus group, ReplicaStatus replica) {
        return group.getSyncStateSetList().contains(replica.getBrokerId());
    }

    private static boolean isUnclean(ReplicaStatus replica) {
        return Set.of("NOT_IN_SET", "LOG_LOST")
                .contains(replica.getNotElectableReason().getCode());
    }

    private static String lacksBacklog(ReplicaStatus replica) {
        return "LACKS_BACKLOG: the commit log of replica " + replica.getBrokerId() + " begins at "
                + replica.getMinOffset()
                + ", after unconsumed messages that consumers would skip; --may-lose --yes allows the loss";
    }
}
