package io.mqcontroller.agent.runtime;

import com.google.protobuf.ByteString;
import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ProofRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.ServerHello;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.shared.net.Addresses;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * A connection to one controller, with a thread that reads and one that writes, so that a controller which stops
 * reading never holds up the agent. A host's name is resolved anew for each connection.
 */
public final class ControllerConnection implements AutoCloseable {
    /** What a controller says of one group is far shorter. */
    private static final int MAX_PAYLOAD_BYTES = 4 << 20;

    private static final int CONNECT_TIMEOUT_MS = 1_000;
    /** Longer than the agent ever waits for a greeting: it decides. */
    private static final int HELLO_TIMEOUT_MS = 10_000;

    private static final int MAX_WAITING_FRAMES = 64;
    /** Number of the request that proves who the agent is; the core's numbers never get there. */
    static final long PROOF = Long.MAX_VALUE;

    /** Receives what comes over a connection, on its reading thread; {@link #lost} at most once and last. */
    public interface Listener {
        void greeted(ServerFrame hello);

        void received(ServerFrame frame);

        void lost(String reason);
    }

    private final String address;
    private final ControllerAccess access;
    private final ClientFrame hello;
    private final Listener listener;
    private final BlockingQueue<ClientFrame> toSend = new ArrayBlockingQueue<>(MAX_WAITING_FRAMES);
    private final Thread reader;
    private final Thread writer;
    private volatile Socket socket = new Socket();
    private volatile boolean closed;
    /** Set before the writing thread starts. */
    private OutputStream toController;

    public ControllerConnection(String address, ControllerAccess access, ClientFrame hello, Listener listener) {
        this.address = address;
        this.access = access;
        this.hello = hello;
        this.listener = listener;
        reader = OwnThread.CONTROLLER_READER.newThread(this::runReader);
        writer = OwnThread.CONTROLLER_WRITER.newThread(this::runWriter);
    }

    /** Connects, on a thread of its own. */
    public void open() {
        reader.start();
    }

    /** Queues a frame to be sent. A controller that leaves too many unread is given up. */
    public void send(ClientFrame frame) {
        if (!toSend.offer(frame)) {
            closeSocket();
        }
    }

    /** Closes the connection; its listener is told nothing any more. */
    @Override
    public void close() {
        closed = true;
        closeSocket();
    }

    private void runReader() {
        try {
            DataInputStream in = connect();
            while (!closed) {
                listener.received(ServerFrame.parseFrom(FrameFormat.read(in, MAX_PAYLOAD_BYTES)));
            }
        } catch (IOException | RuntimeException e) {
            if (!closed) {
                listener.lost(address + ": " + (e.getMessage() == null ? e.toString() : e.getMessage()));
            }
        } finally {
            closeSocket();
            writer.interrupt();
        }
    }

    /** Connects to the first machine that takes the connection, of those that the name stands for. */
    private void connectToAny() throws IOException {
        Iterator<InetSocketAddress> machines = HostLookup.resolve(address).iterator();
        while (true) {
            try {
                InetSocketAddress machine = machines.next();
                // The last machine gets as long as the agent waits: the line may be slow.
                socket.connect(machine, machines.hasNext() ? CONNECT_TIMEOUT_MS : HELLO_TIMEOUT_MS);
                return;
            } catch (IOException e) {
                closeSocket();
                socket = new Socket();
                if (closed || !machines.hasNext()) {
                    throw e;
                }
            }
        }
    }

    private DataInputStream connect() throws IOException {
        connectToAny();
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        socket.setSoTimeout(HELLO_TIMEOUT_MS);
        Socket stream = encrypted();
        OutputStream out = new BufferedOutputStream(stream.getOutputStream());
        out.write(FrameFormat.preface(FrameFormat.CLIENT_PREFACE));
        out.write(FrameFormat.frame(hello));
        out.flush();
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream.getInputStream()));
        FrameFormat.readPreface(in, FrameFormat.CLIENT_PREFACE);
        ServerFrame answer = ServerFrame.parseFrom(FrameFormat.read(in, MAX_PAYLOAD_BYTES));
        if (!answer.hasHello() || answer.getStatus().getCode() != StatusCode.OK) {
            throw new IOException("rejected the hello: " + answer.getStatus().getCode() + " "
                    + answer.getStatus().getMessage());
        }
        Optional<String> tooOld =
                Release.rejectionOf("the controller", answer.getHello().getSoftwareVersion());
        if (tooOld.isPresent()) {
            throw new IOException(tooOld.get());
        }
        prove(answer.getHello(), out);
        toController = out;
        // From here on the agent's own timeouts apply: they know which request is late.
        socket.setSoTimeout(0);
        writer.start();
        listener.greeted(answer);
        return in;
    }

    /** The connection itself, or what encrypts it. */
    private Socket encrypted() throws IOException {
        if (access.tls().isEmpty()) {
            return socket;
        }
        String host = Addresses.machine(address);
        return access.tls().get().createSocket(socket, host, socket.getPort(), true);
    }

    /** Answers the challenge of a controller that knows users, if this broker is one. */
    private void prove(ServerHello by, OutputStream out) throws IOException {
        if (access.user().isPresent() && !by.getChallenge().isEmpty()) {
            ControllerAccess.User user = access.user().get();
            ByteString proof = SecretProof.ofClient(
                    user.secret(), user.name(), by.getControllerCluster(), by.getNodeId(), by.getChallenge());
            out.write(FrameFormat.frame(ClientFrame.newBuilder()
                    .setRequestId(PROOF)
                    .setProof(ProofRequest.newBuilder().setName(user.name()).setProof(proof))
                    .build()));
            out.flush();
        }
    }

    private void runWriter() {
        try {
            OutputStream out = toController;
            while (!closed) {
                out.write(FrameFormat.frame(toSend.take()));
                if (toSend.isEmpty()) {
                    out.flush();
                }
            }
        } catch (IOException e) {
            closeSocket();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeSocket() {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is of no use any more either way.
        }
    }
}
