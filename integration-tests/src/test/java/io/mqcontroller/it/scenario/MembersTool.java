package io.mqcontroller.it.scenario;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClientHello;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.MembersReply;
import io.mqcontroller.proto.controller.MembersRequest;
import io.mqcontroller.proto.controller.MembershipRequest;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.SwitchOverRequest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.zip.CRC32C;

/** Asks one controller, and has it change things: the protocol of tools, byte by byte. */
final class MembersTool implements AutoCloseable {
    private static final int PREFACE = 0x4D514101;
    private static final int TIMEOUT_MS = (int) Patience.of(20).toMillis();

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private long requests;

    private MembersTool(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        socket.setSoTimeout(TIMEOUT_MS);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(PREFACE);
        call(ClientFrame.newBuilder()
                .setHello(ClientHello.newBuilder().setProtocolVersion(1).setKind(NodeKind.TOOL)));
    }

    static MembersReply members(ControllerNode node) throws IOException {
        try (MembersTool tool = new MembersTool(node.address())) {
            return tool.call(ClientFrame.newBuilder().setMembers(MembersRequest.getDefaultInstance()))
                    .getMembers();
        }
    }

    static ServerFrame change(ControllerNode node, MembershipRequest.Builder change) throws IOException {
        try (MembersTool tool = new MembersTool(node.address())) {
            return tool.call(ClientFrame.newBuilder().setMembership(change));
        }
    }

    /** A planned switch-over of the test brokers' group, within RocketMQ's own send timeout. */
    static ServerFrame switchOver(ControllerNode node, long to) throws IOException {
        try (MembersTool tool = new MembersTool(node.address())) {
            return tool.call(ClientFrame.newBuilder()
                    .setSwitchOver(SwitchOverRequest.newBuilder()
                            .setGroup(GroupName.newBuilder()
                                    .setCluster(Broker.CLUSTER)
                                    .setBrokerName(TestCluster.GROUP))
                            .setTo(to)));
        }
    }

    /** The answer to any request, as to a tool that does not say who it is. */
    static ServerFrame ask(String address, ClientFrame.Builder request) throws IOException {
        try (MembersTool tool = new MembersTool(address)) {
            return tool.call(request);
        }
    }

    private ServerFrame call(ClientFrame.Builder request) throws IOException {
        byte[] payload = request.setRequestId(++requests).build().toByteArray();
        CRC32C checksum = new CRC32C();
        checksum.update(payload);
        out.writeInt(payload.length);
        out.writeInt((int) checksum.getValue());
        out.write(payload);
        out.flush();
        if (requests == 1 && in.readInt() != PREFACE) {
            throw new IOException("this is no controller");
        }
        byte[] answer = new byte[in.readInt()];
        in.readInt();
        in.readFully(answer);
        return ServerFrame.parseFrom(answer);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
