package io.mqcontroller.jsonviews;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import io.mqcontroller.wire.client.FakeReports;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/** Serves {@code replies.txt} as the controllers n0 and n1. A third controller, n2, closes every connection. */
final class FixtureControllers implements AutoCloseable {
    private final Fixture replies;
    private final Placeholders placeholders;
    private final List<LoopbackServer> controllers;
    private volatile List<String> variants = List.of();

    FixtureControllers(Path inputs, Placeholders placeholders) throws IOException {
        replies = Fixture.read(inputs.resolve("replies.txt"));
        this.placeholders = placeholders;
        controllers = List.of(
                new LoopbackServer(socket -> serve("n0", socket)),
                new LoopbackServer(socket -> serve("n1", socket)),
                new LoopbackServer(Socket::close));
        for (int i = 0; i < controllers.size(); i++) {
            placeholders.define("$N" + i, controllers.get(i).address());
        }
    }

    void select(List<String> selected) {
        variants = selected;
    }

    private void serve(String id, Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        socket.getOutputStream().write(in.readNBytes(Integer.BYTES)); // The preface.
        while (true) {
            int length = in.readInt();
            in.skipNBytes(Integer.BYTES); // The checksum.
            ClientFrame request = ClientFrame.parseFrom(in.readNBytes(length));
            byte[] reply = reply(id, request)
                    .setRequestId(request.getRequestId())
                    .build()
                    .toByteArray();
            CRC32C checksum = new CRC32C();
            checksum.update(reply);
            ByteBuffer frame = ByteBuffer.allocate(2 * Integer.BYTES + reply.length);
            socket.getOutputStream()
                    .write(frame.putInt(reply.length)
                            .putInt((int) checksum.getValue())
                            .put(reply)
                            .array());
        }
    }

    private ServerFrame.Builder reply(String id, ClientFrame request) {
        List<String> preferred = new ArrayList<>(variants);
        preferred.add(0, request.getOperator().getThroughAny() ? "relayed" : id);
        String text = replies.find(nameOf(request).toLowerCase(Locale.ROOT), preferred)
                .orElse("");
        ServerFrame.Builder reply = FakeController.status(StatusCode.OK, "")
                .mergeFrom(Fixture.merge(placeholders.expand(text), ServerFrame.newBuilder())
                        .build());
        String wanted = request.getOperator().getGroups().getBrokerName();
        if (!wanted.isEmpty()) {
            GroupsReply.Builder page = reply.getOperatorBuilder().getGroupsBuilder();
            List<GroupStatus> found = page.getGroupsList().stream()
                    .filter(group -> group.getGroup().getBrokerName().equals(wanted))
                    .toList();
            page.clearGroups().addAllGroups(found);
        }
        FakeReports.completeGroups(reply, request);
        return reply;
    }

    private static String nameOf(ClientFrame request) {
        OperatorRequest operator = request.getOperator();
        if (operator.hasTruncation()) {
            return operator.getTruncation().getRequest().getAction().name();
        }
        return request.hasOperator()
                ? operator.getKindCase().name()
                : request.getKindCase().name();
    }

    @Override
    public void close() throws IOException {
        for (LoopbackServer controller : controllers) {
            controller.close();
        }
    }
}
