package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.proto.controller.AckRule;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ConfigChangeRequest;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.NodeStatusRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code groupsWithOneReplica} reaches the controller loop, at the start and after a change. */
@NullMarked
@Tag("nightly")
class ExpectedReplicasTest {

    @Test
    void aSingleReplicaIsAProblemOnceItIsNoLongerExpected(@TempDir Path folder) throws Exception {
        try (TestDaemons daemons = new TestDaemons(folder, 1, "groupsWithOneReplica=g");
                RawClient client = RawClient.greet(daemons.ports.getFirst(), NodeKind.AGENT)) {
            awaitSummary(client, "NO_GROUPS");
            AgentTraffic broker = new AgentTraffic("g", 1, 60_000);
            for (ClientFrame.Builder request : List.of(
                    broker.apply(),
                    broker.register(),
                    broker.heartbeat(0, AckRule.WEAKER, false),
                    broker.elect(),
                    broker.heartbeat(1, AckRule.WEAKER, false))) {
                ok(client, request);
            }
            awaitSummary(client, "ALL_WELL");

            ok(
                    client,
                    ClientFrame.newBuilder()
                            .setOperator(OperatorRequest.newBuilder()
                                    .setConfigChange(ConfigChangeRequest.newBuilder()
                                            .setKey("groupsWithOneReplica")
                                            .setValue("other"))));

            awaitSummary(client, "NO_SUCCESSOR");
        }
    }

    private static ServerFrame ok(RawClient client, ClientFrame.Builder request) throws IOException {
        ServerFrame response = client.call(request);
        assertEquals(StatusCode.OK, response.getStatus().getCode(), response::toString);
        return response;
    }

    private static void awaitSummary(RawClient client, String code) {
        OperatorRequest status = OperatorRequest.newBuilder()
                .setNodeStatus(NodeStatusRequest.getDefaultInstance())
                .build();
        await().atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .untilAsserted(() -> assertEquals(
                        code,
                        ok(client, ClientFrame.newBuilder().setOperator(status))
                                .getOperator()
                                .getNodeStatus()
                                .getProblems()
                                .getCode()));
    }
}
