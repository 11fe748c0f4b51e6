package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClientHello;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.ProofRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.SecretProof;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A blocking connection to a controller that sends whatever it is given. */
public final class RawClient implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;
    private ServerFrame hello;
    private long requests;

    RawClient(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    private RawClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(20_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** A connection of an agent or a tool, after its hello. */
    static RawClient greet(int port, NodeKind kind) throws IOException {
        return greet(new RawClient(port), kind);
    }

    /** The same from a chosen local address. */
    public static RawClient greet(InetSocketAddress controller, String from, NodeKind kind) throws IOException {
        return greet(
                new RawClient(
                        new Socket(controller.getAddress(), controller.getPort(), InetAddress.getByName(from), 0)),
                kind);
    }

    private static RawClient greet(RawClient client, NodeKind kind) throws IOException {
        client.writeInt(FrameFormat.CLIENT_PREFACE);
        client.send(ClientFrame.newBuilder()
                .setHello(ClientHello.newBuilder().setProtocolVersion(1).setKind(kind)));
        client.in.readInt();
        client.hello = ServerFrame.parseFrom(client.readFrame());
        return client;
    }

    /** A connection of a tool that has authenticated. */
    static RawClient as(int port, String name, String secret) throws IOException {
        RawClient client = greet(port, NodeKind.TOOL);
        assertEquals(StatusCode.OK, client.prove(name, secret));
        return client;
    }

    ServerFrame hello() {
        return hello;
    }

    StatusCode prove(String name, String secret) throws IOException {
        ByteString proof = SecretProof.ofClient(
                secret,
                name,
                hello.getHello().getControllerCluster(),
                hello.getHello().getNodeId(),
                hello.getHello().getChallenge());
        return codeOf(ClientFrame.newBuilder()
                .setProof(ProofRequest.newBuilder().setName(name).setProof(proof)));
    }

    StatusCode codeOf(ClientFrame.Builder request) throws IOException {
        return call(request).getStatus().getCode();
    }

    public ServerFrame call(ClientFrame.Builder request) throws IOException {
        send(request);
        ServerFrame answer = ServerFrame.parseFrom(readFrame());
        while (answer.getRequestId() != requests) {
            answer = ServerFrame.parseFrom(readFrame());
        }
        return answer;
    }

    private void send(ClientFrame.Builder request) throws IOException {
        writeFrame(request.setRequestId(++requests).build());
    }

    void writeFrame(MessageLite message) throws IOException {
        byte[] payload = message.toByteArray();
        CRC32C checksum = new CRC32C();
        checksum.update(payload);
        write(ByteBuffer.allocate(8 + payload.length)
                .putInt(payload.length)
                .putInt((int) checksum.getValue())
                .put(payload)
                .array());
    }

    void writeInt(int number) throws IOException {
        write(ByteBuffer.allocate(4).putInt(number).array());
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    byte[] readFrame() throws IOException {
        int length = in.readInt();
        in.readInt();
        return in.readNBytes(length);
    }

    DataInputStream in() {
        return in;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
