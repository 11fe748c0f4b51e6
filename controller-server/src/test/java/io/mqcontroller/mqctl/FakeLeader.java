package io.mqcontroller.mqctl;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.EventsReply;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.MachinesReply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Answers as a leader that drains replicas. Its rule is that a group needs two replicas that are alive and not drained, one of them
 * writable. A drained master hands its role over after the reply.
 */
final class FakeLeader {
    static final long NOW_MS = 1_000_000;

    final List<GroupStatus.Builder> groups = new ArrayList<>(List.of(GroupFixtures.healthy(3)));
    final EventsReply.Builder events = EventsReply.newBuilder();
    final MachinesReply.Builder machines = MachinesReply.newBuilder();
    /** Is merged into each reply about a drain. */
    final DrainReply.Builder alsoSelected = DrainReply.newBuilder();

    final List<DrainRequest> requests = new CopyOnWriteArrayList<>();
    final List<String> undrained = new CopyOnWriteArrayList<>();
    volatile boolean runs070;
    volatile boolean historyFails;
    volatile boolean masterIsStuck;

    /** Adds a group whose replica N runs on the Nth of these hosts. */
    GroupStatus.Builder addGroup(String name, String... hosts) {
        GroupStatus.Builder group = GroupFixtures.healthy(hosts.length);
        group.getGroupBuilder().setBrokerName(name);
        for (int i = 0; i < hosts.length; i++) {
            group.getReplicasBuilder(i).setAddress(hosts[i] + ":" + (10911 + 10 * groups.size()));
        }
        groups.add(group);
        return group;
    }

    static String hostOf(ReplicaStatus.Builder replica) {
        return replica.getAddress().substring(0, replica.getAddress().indexOf(':'));
    }

    synchronized ServerFrame.Builder answer(ClientFrame request) {
        OperatorRequest operator = request.getOperator();
        ServerFrame.Builder reply = GroupFixtures.ok();
        if ((runs070 && (operator.hasDrainForecast() || operator.hasMachines()))
                || (historyFails && operator.hasEvents())) {
            return FakeController.status(StatusCode.UNSUPPORTED, "upgrade the controllers");
        } else if (runs070 && !request.getDrain().getController().isEmpty()) {
            return FakeController.status(StatusCode.BAD_REQUEST, "the group is missing");
        } else if (operator.hasEvents()) {
            reply.setOperator(OperatorReply.newBuilder().setEvents(events));
        } else if (operator.hasMachines()) {
            reply.setOperator(OperatorReply.newBuilder().setMachines(machines));
        } else if (operator.hasGroups()) {
            String name = operator.getGroups().getBrokerName();
            groups.stream()
                    .filter(group ->
                            name.isEmpty() || group.getGroup().getBrokerName().equals(name))
                    .forEach(group ->
                            reply.getOperatorBuilder().getGroupsBuilder().addGroups(group));
        } else if (operator.hasDrainForecast()) {
            reply.getOperatorBuilder().setDrainForecast(drain(operator.getDrainForecast(), false));
        } else if (request.hasDrain()) {
            requests.add(request.getDrain());
            reply.setDrain(drain(request.getDrain(), true));
        } else if (operator.hasNodeStatus()) {
            reply.mergeFrom(GroupFixtures.answer(request, groups.getFirst()).build());
            reply.getOperatorBuilder().getNodeStatusBuilder().setWallMs(NOW_MS);
        }
        return reply;
    }

    private DrainReply drain(DrainRequest request, boolean real) {
        DrainReply.Builder reply = alsoSelected.clone();
        if (request.getDrained() && !runs070) {
            groups.forEach(group -> applyRule(request, group, reply));
            if (reply.getStop().getVerdict().isEmpty()) {
                reply.getStopBuilder().setVerdict(reply.getStop().getObstaclesCount() == 0 ? "YES" : "NO");
            }
            reply.setRejected(reply.getStop().getObstaclesCount() > 0 && !request.getAllowDowntime());
        }
        boolean changes = real && !reply.getRejected();
        for (GroupStatus.Builder group : groups) {
            List<ReplicaStatus.Builder> others = remaining(request, group);
            for (ReplicaStatus.Builder replica : group.getReplicasBuilderList()) {
                if (selects(request, group, replica)) {
                    replica.setDrained(changes ? request.getDrained() : replica.getDrained());
                    DrainedReplica.Builder shown = reply.addReplicasBuilder()
                            .setGroup(group.getGroup())
                            .setBrokerId(replica.getBrokerId())
                            .setDrained(replica.getDrained())
                            .setMaster(group.getMaster() == replica.getBrokerId());
                    if (shown.getMaster() && (masterIsStuck || others.isEmpty())) {
                        shown.setHindrance("TOO_FAR_BEHIND: much");
                    } else if (shown.getMaster()) {
                        others.forEach(other -> shown.addSuccessors(other.getBrokerId()));
                        group.setMaster(changes && request.getDrained() ? shown.getSuccessors(0) : group.getMaster());
                    }
                }
            }
        }
        if (changes && !request.getDrained()) {
            undrained.add(
                    request.hasGroup()
                            ? request.getGroup().getBrokerName() + "/" + request.getBrokerId()
                            : request.getMachine());
        }
        return reply.build();
    }

    private static void applyRule(DrainRequest request, GroupStatus.Builder group, DrainReply.Builder reply) {
        List<ReplicaStatus.Builder> others = remaining(request, group);
        if (group.getReplicasBuilderList().stream()
                        .anyMatch(replica -> replica.getAlive() && selects(request, group, replica))
                && (others.size() < 2
                        || others.stream().noneMatch(other -> other.getUnfit().isEmpty()))) {
            reply.getStopBuilder()
                    .addObstaclesBuilder()
                    .setCode("WRITES_STOP")
                    .setGroup(group.getGroup())
                    .setText(group.getGroup().getBrokerName() + " would reject writes");
        }
    }

    private static List<ReplicaStatus.Builder> remaining(DrainRequest request, GroupStatus.Builder group) {
        return group.getReplicasBuilderList().stream()
                .filter(replica -> replica.getAlive() && !replica.getDrained() && !selects(request, group, replica))
                .toList();
    }

    private static boolean selects(DrainRequest request, GroupStatus.Builder group, ReplicaStatus.Builder replica) {
        return request.hasGroup()
                ? request.getGroup().equals(group.getGroup()) && request.getBrokerId() == replica.getBrokerId()
                : hostOf(replica).equals(request.getMachine());
    }
}
