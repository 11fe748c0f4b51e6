package io.mqcontroller.agent.rocketmq.authentication;

import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.proto.config.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Tries whether a replication address leads to the broker that advertises it, and whether that broker accepts these credentials. The
 * request takes the place of a slave's handshake, and nothing is replicated.
 */
@NullMarked
public record ReplicationProbe(BrokerCredentials credentials, GroupIdentity group) {
    /** Identifies this process. A wrong address, such as that of a container bridge, often leads to another broker. */
    static final long PROCESS = ThreadLocalRandom.current().nextLong();

    private static final int MAGIC = 0x4D515052;
    private static final int ACCEPTED = 1;
    private static final int OTHER_PROCESS = 2;
    private static final int WRONG_CREDENTIALS = 3;

    /** No replica has this id, so the proof authenticates no slave. */
    private static final long NO_REPLICA = -1;

    /**
     * Returns if a slave could connect.
     *
     * @param process what the broker has responded to the {@link CredentialsQuestion}
     */
    public void send(String address, long process, int timeoutMs) throws IOException {
        byte[] frame = ByteBuffer.allocate(SlaveHandshake.BYTES)
                .putInt(MAGIC)
                .putInt(credentials.areConfigured() ? 1 : 0)
                .putLong(process)
                .array();
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(Addresses.host(address), Addresses.port(address)), timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write(frame);
            if (credentials.areConfigured()) {
                socket.getOutputStream().write(credentials.prove(statement(frame)));
            }
            int verdict = socket.getInputStream().read();
            if (verdict != ACCEPTED) {
                throw new IOException(
                        verdict == WRONG_CREDENTIALS
                                ? "it rejects this broker's innerClientAuthenticationCredentials"
                                : "the address does not lead to that broker; check its brokerIP2 and haListenPort");
            }
        } catch (UnknownHostException e) {
            throw new IOException("unknown host", e);
        }
    }

    static boolean isProbe(byte[] frame) {
        return frame.length == SlaveHandshake.BYTES && ByteBuffer.wrap(frame).getInt() == MAGIC;
    }

    /** A broker without credentials is accepted, because as a slave it is accepted by its address. */
    void respond(byte[] frame, Socket socket) throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(frame).position(Integer.BYTES);
        int verdict = ACCEPTED;
        if (fields.getInt() != 0) {
            byte[] proof = socket.getInputStream().readNBytes(BrokerCredentials.PROOF_BYTES);
            if (credentials.areConfigured()
                    && (proof.length < BrokerCredentials.PROOF_BYTES || !credentials.verify(statement(frame), proof))) {
                verdict = WRONG_CREDENTIALS;
            }
        }
        socket.getOutputStream().write(fields.getLong() == PROCESS ? verdict : OTHER_PROCESS);
    }

    private byte[] statement(byte[] frame) {
        return AuthenticationFrames.statement(frame, NO_REPLICA, group);
    }
}
