package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code mqctl doctor} calls nothing "ok" that it could not check. */
@NullMarked
class DoctorCommandTest {
    private volatile boolean secured = true;
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNameServerThatIsDownIsAProblem(boolean withCertificates) throws IOException {
        secured = withCertificates;
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "127.0.0.1:" + notListening.getLocalPort();

            ctl.expect(1, "doctor --namesrv " + address, "to do  name servers: " + address + " does not respond");
            assertFalse(ctl.output().contains("certificates: name server"), ctl.output());
        }
    }

    @Test
    void whatCannotBeReadIsAWarning() {
        ctl.expect(
                1,
                "doctor",
                "warn   name servers: not checked",
                "warn   not checked: cannot read the disk and the limits of n0");
    }

    private ServerFrame.Builder answer(ClientFrame request) {
        OperatorReply.Builder reply = OperatorReply.newBuilder();
        if (request.getOperator().hasNodeStatus()) {
            reply.getNodeStatusBuilder()
                    .setNodeId("n0")
                    .setRole(NodeRole.LEADER)
                    .setReady(true)
                    .setLeader("n0");
        } else if (request.getOperator().hasGroups()) {
            reply.getGroupsBuilder()
                    .addGroupsBuilder()
                    .addReplicasBuilder()
                    .setBrokerId(1)
                    .setAddress("127.0.0.1:10911")
                    .setCertificateExpiryMs(secured ? 1 : 0);
        }
        return FakeController.status(StatusCode.OK, "").setOperator(reply);
    }
}
