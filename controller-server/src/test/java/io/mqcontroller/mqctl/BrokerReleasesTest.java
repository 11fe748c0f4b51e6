package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how {@code mqctl features} and {@code mqctl doctor} show the brokers' RocketMQ releases. */
class BrokerReleasesTest {
    private static final String WARNING = "RocketMQ 5.6.0 is 100%s untested.";

    private volatile String warning = WARNING;
    private volatile boolean leads = true;
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private static ReplicaStatus.Builder replica(long id, String version) {
        return ReplicaStatus.newBuilder()
                .setBrokerId(id)
                .setAddress("10.0.0." + id + ":10911")
                .setBrokerVersion(version);
    }

    private ServerFrame.Builder answer(ClientFrame request) {
        OperatorReply.Builder reply = OperatorReply.newBuilder();
        if (request.getOperator().hasNodeStatus()) {
            reply.setNodeStatus(NodeStatusReply.newBuilder()
                    .setNodeId("n0")
                    .setRole(leads ? NodeRole.LEADER : NodeRole.FOLLOWER)
                    .setReady(leads)
                    .setLeader(leads ? "n0" : ""));
        } else if (request.getOperator().hasGroups()) {
            reply.setGroups(GroupsReply.newBuilder()
                    .addGroups(GroupStatus.newBuilder()
                            .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("a"))
                            .setState("ok")
                            .addAllRisks(
                                    warning.isEmpty()
                                            ? List.of()
                                            : List.of(Risk.newBuilder()
                                                    .setCode("UNTESTED_RELEASE")
                                                    .setText(warning)
                                                    .setRemedy("upgrade")
                                                    .build()))
                            .addReplicas(replica(1, "5.5.0"))
                            .addReplicas(replica(2, "5.6.0").setBrokerVersionWarning(warning))
                            .addReplicas(replica(3, ""))));
        }
        return FakeController.status(StatusCode.OK, "").setOperator(reply);
    }

    private void shows(String text) {
        assertTrue(ctl.output().replaceAll("\\s+", " ").contains(text), ctl.output());
    }

    @Test
    void featuresListsEachReplicaAndRepeatsTheWarning() {
        assertEquals(0, ctl.run("features"));
        shows("C/a 1 5.5.0 10.0.0.1:10911 C/a 2 5.6.0 10.0.0.2:10911 C/a 3 unknown 10.0.0.3:10911");
        shows("C/a replica 2: " + WARNING);
        assertEquals(0, ctl.run("features", "-o", "json"));
        shows(
                "\"group\" : \"a\", \"brokerId\" : 2, \"address\" : \"10.0.0.2:10911\", \"version\" : \"5.6.0\", \"warning\" : \""
                        + WARNING);
        shows("\"version\" : null, \"warning\" : null");
    }

    @Test
    void featuresWorksWithoutALeader() {
        leads = false;
        assertEquals(0, ctl.run("features"));
        shows("RocketMQ versions are not known: the controllers have no leader");
    }

    @Test
    void doctorRepeatsTheWarningOnlyWhileAReplicaReportsIt() {
        ctl.run("doctor");
        shows("FAIL brokers: C/a: " + WARNING);
        warning = "";
        ctl.run("doctor");
        assertFalse(ctl.output().contains("brokers:"), ctl.output());
    }
}
