package io.mqcontroller.mqctl;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;

/** Builds the leader's reports for tests of commands. */
final class GroupFixtures {
    static final GroupName GROUP =
            GroupName.newBuilder().setCluster("C").setBrokerName("broker-a").build();

    private GroupFixtures() {}

    /** A healthy group with agents, whose replica N runs on host hN. Replica 1 is master. */
    static GroupStatus.Builder healthy(int replicas) {
        GroupStatus.Builder group =
                GroupStatus.newBuilder().setGroup(GROUP).setMaster(1).setEverElected(true);
        for (int id = 1; id <= replicas; id++) {
            group.addSyncStateSet(id)
                    .addReplicasBuilder()
                    .setBrokerId(id)
                    .setAddress("h" + id + ":10911")
                    .setAgent(true)
                    .setAlive(true)
                    .setLagKnown(true)
                    .setConnectedToMaster(true)
                    .setRegisteredMs(86_400_000);
        }
        return group;
    }

    static ServerFrame.Builder ok() {
        return FakeController.status(StatusCode.OK, "");
    }

    /** Answers as a healthy leader with this one group. */
    static ServerFrame.Builder answer(ClientFrame request, GroupStatus.Builder group) {
        ServerFrame.Builder reply = ok();
        if (request.getOperator().hasGroups()) {
            reply.getOperatorBuilder().getGroupsBuilder().addGroups(group);
        } else if (request.getOperator().hasNodeStatus()) {
            reply.getOperatorBuilder()
                    .getNodeStatusBuilder()
                    .setNodeId("n0")
                    .setOwnPart(MemberPart.VOTER)
                    .setRole(NodeRole.LEADER)
                    .setReady(true);
        }
        return reply;
    }
}
