package io.mqcontroller.mqctl.group;

import io.mqcontroller.controller.decide.RiskKind;
import io.mqcontroller.proto.controller.AnnounceRequest;
import io.mqcontroller.proto.controller.AssessmentOptions;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Eligibility;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupPhase;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.Procedure;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Client for the leader's reports on broker groups. */
public final class Groups {

    /** The description of a command's parameter that names a group. */
    public static final String PARAMETER =
            "The group's name. Use CLUSTER/GROUP if several clusters have a group of this name.";

    private Groups() {}

    /** All groups, a page at a time. */
    public static List<GroupStatus> all(Controllers controllers, String cluster) throws CallException {
        return listing(controllers, cluster).getGroupsList();
    }

    /** The same, with the groups that have a lifecycle but are not registered. */
    public static GroupsReply listing(Controllers controllers, String cluster) throws CallException {
        return ask(controllers, GroupsRequest.newBuilder().setCluster(cluster));
    }

    /** The first groups by name, whether there are more, and the groups in {@code also}. */
    public static GroupsReply first(Controllers controllers, int limit, List<GroupName> also) throws CallException {
        return page(controllers, GroupsRequest.newBuilder().setLimit(limit).addAllAlso(also));
    }

    /** All that the leader knows under this name, which may be qualified by a cluster. */
    public static GroupsReply matching(Controllers controllers, String name) throws CallException {
        return ask(controllers, requestFor(name));
    }

    private static GroupsRequest.Builder requestFor(String name) {
        int slash = name.indexOf('/');
        return GroupsRequest.newBuilder()
                .setCluster(name.substring(0, Math.max(slash, 0)))
                .setBrokerName(name.substring(slash + 1));
    }

    /** Rejects a name that stands for several groups. */
    public static void requireOne(String name, Collection<GroupName> found) throws CallException {
        List<String> names = found.stream().map(Groups::name).distinct().toList();
        if (names.size() > 1) {
            throw new CallException(
                    ExitCode.USAGE,
                    "several clusters have a group \"" + name + "\"; specify one of " + String.join(", ", names));
        }
    }

    /**
     * The one that is meant by its name, or by cluster and name with a slash between.
     *
     * @throws CallException if there is none, or if it could be several
     */
    public static GroupStatus named(Controllers controllers, String name) throws CallException {
        return named(controllers, name, AssessmentOptions.getDefaultInstance());
    }

    /** The named group, assessed for a switchover or an election with these options. */
    public static GroupStatus named(Controllers controllers, String name, AssessmentOptions options)
            throws CallException {
        return only(name, ask(controllers, requestFor(name).setOptions(options)));
    }

    /** Says that the leader has found no group of this name, and what it knows instead. */
    public static String unknown(String name, GroupsReply found) {
        return "unknown group \"" + name + "\"; "
                + found.getUnregisteredList().stream()
                        .map(past -> Phases.line(past) + "; ")
                        .collect(Collectors.joining())
                + found.getStartingList().stream()
                        .map(broker -> WorkReports.line(broker) + "; ")
                        .collect(Collectors.joining())
                + "\"mqctl group list\" lists all groups";
    }

    /** The one group that the leader has found under this name. */
    public static GroupStatus only(String name, GroupsReply found) throws CallException {
        if (found.getGroupsCount() == 0) {
            throw new CallException(ExitCode.PRECONDITION, unknown(name, found));
        }
        requireOne(
                name, found.getGroupsList().stream().map(GroupStatus::getGroup).toList());
        return found.getGroups(0);
    }

    /** Has the controllers check the operator's role, and record a procedure that does not otherwise pass through them. */
    public static void announce(Controllers controllers, GroupName group, Procedure procedure) throws CallException {
        announce(controllers, group, procedure, GroupPhase.GROUP_PHASE_UNSPECIFIED);
    }

    /** The same for a step that changes the group's phase. Returns whether the controllers have recorded that. */
    public static boolean announce(Controllers controllers, GroupName group, Procedure procedure, GroupPhase phase)
            throws CallException {
        return controllers
                .askLeader(
                        false,
                        () -> ClientFrame.newBuilder()
                                .setOperator(OperatorRequest.newBuilder()
                                        .setAnnounce(AnnounceRequest.newBuilder()
                                                .setGroup(group)
                                                .setProcedure(procedure)
                                                .setPhase(phase))))
                .getOperator()
                .getAnnounce()
                .getRecorded();
    }

    public static String name(GroupName group) {
        return group.getCluster() + "/" + group.getBrokerName();
    }

    /** The group's risks that have this code. */
    public static List<Risk> risks(GroupStatus group, String code) {
        return group.getRisksList().stream()
                .filter(risk -> risk.getCode().equals(code))
                .toList();
    }

    /** The settings that a change of the master would change for clients. Warns if the leader is too old to compare them. */
    public static List<Risk> differingSettings(GroupStatus group, PrintStream err) {
        if (!risks(group, OlderLeader.RISKS_UNKNOWN).isEmpty()) {
            err.println("warning: the replicas' settings were not compared, because the leader runs 0.7.0");
        }
        return risks(group, RiskKind.SETTINGS_DIFFER.name());
    }

    public static Eligibility eligibility(GroupStatus group, long id) throws CallException {
        if (!group.getAssessment().containsReplicas(id)) {
            throw new CallException(ExitCode.PRECONDITION, unknownReplica(group, id));
        }
        return group.getAssessment().getReplicasOrThrow(id);
    }

    /** The leader's reasons for rejecting a switchover to the selected slaves. */
    public static String switchoverObstacles(GroupStatus group, Predicate<ReplicaStatus> selected) {
        return group.getReplicasList().stream()
                .filter(selected.and(replica -> replica.getBrokerId() != group.getMaster()))
                .map(replica -> group.getAssessment()
                        .getReplicasOrThrow(replica.getBrokerId())
                        .getSwitchoverObstacle())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    public static ReplicaStatus replica(GroupStatus group, long id) throws CallException {
        return findReplica(group, id)
                .orElseThrow(() -> new CallException(ExitCode.PRECONDITION, unknownReplica(group, id)));
    }

    public static Optional<ReplicaStatus> findReplica(GroupStatus group, long id) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getBrokerId() == id)
                .findFirst();
    }

    private static String unknownReplica(GroupStatus group, long id) {
        String name = name(group.getGroup());
        return "replica " + id + " is not registered; \"mqctl group describe " + name + "\" lists the replicas";
    }

    private static GroupsReply page(Controllers controllers, GroupsRequest.Builder request) throws CallException {
        GroupsReply page = controllers
                .askLeader(
                        false,
                        () -> ClientFrame.newBuilder()
                                .setOperator(OperatorRequest.newBuilder().setGroups(request)))
                .getOperator()
                .getGroups();
        return page.toBuilder()
                .clearGroups()
                .addAllGroups(
                        page.getGroupsList().stream().map(OlderLeader::complete).toList())
                .build();
    }

    private static GroupsReply ask(Controllers controllers, GroupsRequest.Builder request) throws CallException {
        List<GroupStatus> all = new ArrayList<>();
        while (true) {
            GroupsReply page = page(controllers, request);
            all.addAll(page.getGroupsList());
            if (!page.getMore()) {
                return page.toBuilder().clearGroups().addAllGroups(all).build();
            }
            request.setAfter(all.get(all.size() - 1).getGroup());
        }
    }
}
