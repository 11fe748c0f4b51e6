package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.AgentVersion;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.CommitNothingReply;
import io.mqcontroller.proto.controller.FeatureUse;
import io.mqcontroller.proto.controller.FeaturesReply;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mqctl check} and {@code mqctl features}. */
class ChecksTest {
    private final CtlHarness ctl = new CtlHarness(ChecksTest::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private static ServerFrame.Builder answer(ClientFrame request) {
        OperatorReply.Builder reply = OperatorReply.newBuilder();
        switch (request.getOperator().getKindCase()) {
            case NODE_STATUS ->
                reply.setNodeStatus(NodeStatusReply.newBuilder()
                        .setNodeId("n0")
                        .setSoftwareVersion("2.0")
                        .setRole(NodeRole.LEADER)
                        .setReady(true)
                        .setLeader("n0"));
            case COMMIT_NOTHING -> reply.setCommitNothing(CommitNothingReply.getDefaultInstance());
            case FEATURES ->
                reply.setFeatures(FeaturesReply.newBuilder()
                        .addFeatures(FeatureUse.newBuilder()
                                .setCode("PARTED_LOGS")
                                .setMeaning("remembered")
                                .addWaitsFor("n2"))
                        .addAgents(AgentVersion.newBuilder()
                                .setVersion("1.9")
                                .setAgents(1)
                                .addWhere("10.0.0.1:5")));
            default -> {
                // The rest is not asked for its content.
            }
        }
        return FakeController.status(StatusCode.OK, "").setOperator(reply);
    }

    @Test
    void aDiskIsMeasuredAndNothingIsLeftOnIt(@TempDir Path folder) throws IOException {
        int code = ctl.run("check", "disk", folder.resolve("not-there-yet").toString(), "--time", "50ms", "-o", "json");
        // Whether this machine's disk is good enough is its own affair.
        assertEquals(ctl.output().contains("\"ok\" : false") ? 1 : 0, code, ctl.errors());
        assertTrue(ctl.output().contains("\"folder\" : \"" + folder + "\""), ctl.output());
        assertTrue(ctl.output().matches("(?s).*\"p99Ms\" : [0-9.E-]+,.*"), ctl.output());
        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(0, left.count());
        }
        assertEquals(2, ctl.run("check", "disk"));
    }

    @Test
    void aClusterIsMeasuredByDecisionsThatChangeNothing() {
        int code = ctl.run("check", "perf", "--time", "10ms");
        assertEquals(ctl.output().contains("FAIL") ? 1 : 0, code, ctl.errors());
        assertTrue(ctl.output().contains("commit latency: p99 is"), ctl.output());
    }

    @Test
    void whatWaitsForAnUpgradeIsNamedWithTheControllerThatIsOld() {
        assertEquals(0, ctl.run("features"));
        assertTrue(ctl.output().contains("1 agent        1.9      10.0.0.1:5"), ctl.output());
        assertTrue(ctl.output().contains("parted-logs  waits for an upgrade of n2  remembered"), ctl.output());
    }
}
