package io.mqcontroller.mqctl.group;

import io.mqcontroller.proto.controller.AnnounceRequest;
import io.mqcontroller.proto.controller.AssessmentOptions;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Eligibility;
import io.mqcontroller.proto.controller.GroupDetails;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.Procedure;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Client for the leader's reports on broker groups. */
public final class Groups {
    private Groups() {}

    /** All groups, a page at a time. */
    public static List<GroupDetails> all(Controllers controllers, String cluster) throws CallException {
        return ask(controllers, GroupsRequest.newBuilder().setCluster(cluster));
    }

    /**
     * The one that is meant by its name, or by cluster and name with a slash between.
     *
     * @throws CallException if there is none, or if it could be several
     */
    public static GroupDetails named(Controllers controllers, String name) throws CallException {
        return named(controllers, name, AssessmentOptions.getDefaultInstance());
    }

    /** The named group, assessed for a switchover or an election with these options. */
    static GroupDetails named(Controllers controllers, String name, AssessmentOptions options) throws CallException {
        int slash = name.indexOf('/');
        List<GroupDetails> found = ask(
                controllers,
                GroupsRequest.newBuilder()
                        .setOptions(options)
                        .setCluster(name.substring(0, Math.max(slash, 0)))
                        .setBrokerName(name.substring(slash + 1)));
        if (found.isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION, "unknown group \"" + name + "\"; \"mqctl group list\" lists all groups");
        } else if (found.size() > 1) {
            throw new CallException(
                    ExitCode.USAGE,
                    "several clusters have a group \"" + name + "\"; specify one of "
                            + found.stream()
                                    .map(group -> name(group.getGroup()))
                                    .collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    /** Has the controllers check the operator's role, and record a procedure that does not otherwise pass through them. */
    public static void announce(Controllers controllers, GroupName group, Procedure procedure) throws CallException {
        controllers.askLeader(false, () -> ClientFrame.newBuilder()
                .setOperator(OperatorRequest.newBuilder()
                        .setAnnounce(
                                AnnounceRequest.newBuilder().setGroup(group).setProcedure(procedure))));
    }

    public static String name(GroupName group) {
        return group.getCluster() + "/" + group.getBrokerName();
    }

    static Eligibility eligibility(GroupDetails group, long id) throws CallException {
        if (!group.getAssessment().containsReplicas(id)) {
            throw new CallException(ExitCode.PRECONDITION, unknownReplica(group, id));
        }
        return group.getAssessment().getReplicasOrThrow(id);
    }

    /** The leader's reasons for rejecting a switchover to the selected slaves. */
    static String switchoverObstacles(GroupDetails group, Predicate<ReplicaDetails> selected) {
        return group.getReplicasList().stream()
                .filter(selected.and(replica -> replica.getBrokerId() != group.getMaster()))
                .map(replica -> group.getAssessment()
                        .getReplicasOrThrow(replica.getBrokerId())
                        .getSwitchoverObstacle())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    public static ReplicaDetails replica(GroupDetails group, long id) throws CallException {
        return findReplica(group, id)
                .orElseThrow(() -> new CallException(ExitCode.PRECONDITION, unknownReplica(group, id)));
    }

    static Optional<ReplicaDetails> findReplica(GroupDetails group, long id) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getBrokerId() == id)
                .findFirst();
    }

    private static String unknownReplica(GroupDetails group, long id) {
        String name = name(group.getGroup());
        return "replica " + id + " is not registered; \"mqctl group describe " + name + "\" lists the replicas";
    }

    private static List<GroupDetails> ask(Controllers controllers, GroupsRequest.Builder request) throws CallException {
        List<GroupDetails> all = new ArrayList<>();
        while (true) {
            GroupsReply page = controllers
                    .askLeader(false, () -> ClientFrame.newBuilder()
                            .setOperator(OperatorRequest.newBuilder().setGroups(request)))
                    .getOperator()
                    .getGroups();
            page.getGroupsList().forEach(group -> all.add(OlderLeaders.assessed(group, request.getOptions())));
            if (!page.getMore()) {
                return all;
            }
            request.setAfter(all.get(all.size() - 1).getGroup());
        }
    }
}
