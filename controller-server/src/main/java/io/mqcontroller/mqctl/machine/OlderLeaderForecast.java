package io.mqcontroller.mqctl.machine;

import io.mqcontroller.controller.decide.Survivors;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.mqctl.node.NodeCommand;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.StopFinding;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stands in for the forecast that a 0.7.0 leader lacks, so that {@code roll} and dry runs keep their checks during a rolling upgrade.
 * It only counts replicas and voters, so it can prove that a stop is unsafe, but never answers yes.
 */
final class OlderLeaderForecast {
    private OlderLeaderForecast() {}

    static DrainReply of(Controllers controllers, DrainRequest selection) throws CallException {
        DrainReply.Builder reply = DrainReply.newBuilder();
        if (!selection.getController().isEmpty()) {
            if (votes(controllers, selection.getController()) && NodeCommand.Change.voters(controllers) < 3) {
                reject(reply, "QUORUM_LOST", "the controllers would lose their majority");
            }
            return reply.build();
        }
        List<GroupStatus> groups = Groups.all(controllers, "");
        Replicas selected = selection.hasGroup()
                ? new Replicas(Set.of(new Replicas.Id(selection.getGroup(), selection.getBrokerId())))
                : Replicas.on(selection.getMachine(), groups);
        for (GroupStatus group : groups.stream().filter(selected::hasOneIn).toList()) {
            selected.in(group).forEach(replica -> reply.addReplicas(describe(group, replica, selected)));
            whyNoWrites(group, selected)
                    .ifPresent(why -> reject(
                                    reply,
                                    "WRITES_STOP",
                                    Groups.name(group.getGroup()) + " would reject writes: " + why)
                            .setGroup(group.getGroup()));
        }
        if (reply.getReplicasCount() == 0) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "no such replica is registered; \"mqctl group describe\" lists the replicas of a group");
        }
        return reply.build();
    }

    private static boolean votes(Controllers controllers, String id) throws CallException {
        return NodeCommand.Change.members(controllers).getMembersList().stream()
                .anyMatch(member -> member.getNodeId().equals(id) && member.getPart() != MemberPart.LEARNER);
    }

    private static StopFinding.Builder reject(DrainReply.Builder reply, String code, String text) {
        return reply.setRejected(true)
                .getStopBuilder()
                .setVerdict("NO")
                .addObstaclesBuilder()
                .setCode(code)
                .setText(text);
    }

    private static DrainedReplica describe(GroupStatus group, ReplicaStatus replica, Replicas selected) {
        DrainedReplica.Builder described = DrainedReplica.newBuilder()
                .setGroup(group.getGroup())
                .setBrokerId(replica.getBrokerId())
                .setDrained(replica.getDrained());
        if (replica.getBrokerId() == group.getMaster()) {
            described
                    .setMaster(true)
                    .setHindrance(Groups.switchoverObstacles(group, other -> !selected.contains(group, other)));
            group.getAssessment().getSuccessorsList().stream()
                    .filter(id -> !selected.ids().contains(new Replicas.Id(group.getGroup(), id)))
                    .forEach(described::addSuccessors);
        }
        return described.build();
    }

    private static Optional<String> whyNoWrites(GroupStatus group, Replicas selected) {
        Survivors others = GroupReports.withOnly(group, selected.othersIn(group)::contains);
        if (!others.hasMinimum()) {
            return Optional.of("it needs " + Plural.count(others.required(), "in-sync replica") + ", and would have "
                    + others.members().size());
        }
        return selected.mustKeepMaster(group)
                ? Optional.of("the brokerPermission of its other replicas forbids them")
                : Optional.empty();
    }
}
