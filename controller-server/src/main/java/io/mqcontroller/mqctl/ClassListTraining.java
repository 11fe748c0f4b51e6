package io.mqcontroller.mqctl;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.group.events.EventReports;
import io.mqcontroller.mqctl.group.status.GroupDescription;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.node.StatusCommand;
import io.mqcontroller.mqctl.report.Format;
import io.mqcontroller.mqctl.report.Renderer;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.FailedCheck;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.wire.client.Endpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Training run for the class data archive that makes later starts fast: loads the classes that commands need, by asking a
 * closed port and printing sample answers.
 */
final class ClassListTraining {
    private ClassListTraining() {}

    public static void main(String[] args) throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Session session = new Session(nowhere, nowhere, Map.of("MQCTL_CONTEXTS", "nonexistent"), "", true, true);
        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String endpoint = "127.0.0.1:" + deaf.getLocalPort();
            Mqctl.run(session, "status", "--endpoints", endpoint, "--timeout", "50ms");
        }
        // It builds all commands.
        Mqctl.run(session, "help", "status");
        ClusterStatus status = new ClusterStatus(
                List.of(new ClusterStatus.Node(new Endpoint("localhost", 1), "n0", Optional.of(sample()), "")));
        for (Format format : Format.values()) {
            Renderer renderer = new Renderer(format, true);
            renderer.render(StatusCommand.report(status));
            renderer.render(GroupDescription.of(group()));
            renderer.render(GroupReports.list(List.of(group())).table(GroupReports.table(List.of(group()))));
            renderer.render(EventReports.list(List.of(event()), true, ZoneId.systemDefault()));
        }
    }

    private static GroupStatus group() {
        return GroupStatus.newBuilder()
                .setMaster(1)
                .addReplicas(
                        ReplicaStatus.newBuilder().setBrokerId(1).setAlive(true).setMaxOffset(1))
                .build();
    }

    private static Event event() {
        return Event.newBuilder()
                .setKind(EventKind.MASTER_CHANGED)
                .setAtWallMs(1)
                .setDurationMs(1)
                .build();
    }

    private static NodeStatusReply sample() throws InvalidProtocolBufferException {
        ServerFrame frame = ServerFrame.newBuilder()
                .setOperator(OperatorReply.newBuilder()
                        .setNodeStatus(NodeStatusReply.newBuilder()
                                .setNodeId("n0")
                                .addFailedChecks(FailedCheck.newBuilder().setName("leader"))))
                .build();
        return ServerFrame.parseFrom(frame.toByteArray()).getOperator().getNodeStatus();
    }
}
