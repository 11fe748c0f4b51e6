package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Tries whether a replication address leads to the broker that advertises it, and whether the two brokers accept each other's certificates and credentials. The
 * request takes the place of a slave's handshake, and nothing is replicated.
 */
@NullMarked
public record ReplicationProbe(BrokerCredentials credentials, GroupIdentity group, ReplicationTls tls) {
    /** Identifies this process. A wrong address, such as that of a container bridge, often leads to another broker. */
    static final long PROCESS = ThreadLocalRandom.current().nextLong();

    private static final int MAGIC = 0x4D515052;
    private static final int ACCEPTED = 1;
    private static final int OTHER_PROCESS = 2;
    private static final int WRONG_CREDENTIALS = 3;
    private static final int PLAINTEXT = 4;

    /** No replica has this id, so the proof authenticates no slave. */
    private static final long NO_REPLICA = -1;

    /**
     * Returns if a slave could connect.
     *
     * @param process what the broker has responded to the {@link CredentialsQuestion}, like its mode
     */
    public void send(String address, long process, ReplicationTlsMode mode, int timeoutMs) throws IOException {
        boolean encrypts = tls.appliesTo(mode);
        byte[] frame = ByteBuffer.allocate(SlaveHandshake.BYTES)
                .putInt(MAGIC)
                .putInt(credentials.areConfigured() ? 1 : 0)
                .putLong(process)
                .array();
        try (SocketChannel socket = SocketChannel.open()) {
            socket.socket().connect(new InetSocketAddress(Addresses.host(address), Addresses.port(address)), timeoutMs);
            try (Link link = new Link(socket, timeoutMs)) {
                if (encrypts) {
                    tls.connect(link, address);
                }
                link.write(frame);
                if (credentials.areConfigured()) {
                    link.write(credentials.prove(statement(frame)));
                }
                byte[] verdict = link.read(1);
                requireAccepted(verdict.length == 0 ? OTHER_PROCESS : verdict[0]);
            }
        } catch (UnknownHostException e) {
            throw new IOException("unknown host", e);
        }
    }

    private static void requireAccepted(int verdict) throws IOException {
        if (verdict != ACCEPTED) {
            throw new IOException(
                    switch (verdict) {
                        case WRONG_CREDENTIALS -> "it rejects this broker's innerClientAuthenticationCredentials";
                        case PLAINTEXT -> "it has replicationTls=enforcing, and rejects plaintext";
                        default -> "the address does not lead to that broker; check its brokerIP2 and haListenPort";
                    });
        }
    }

    static boolean isProbe(byte[] frame) {
        return frame.length == SlaveHandshake.BYTES && ByteBuffer.wrap(frame).getInt() == MAGIC;
    }

    /** A broker without credentials is accepted, because as a slave it is accepted by its address. */
    void respond(byte[] frame, Link link, boolean lacksTls) throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(frame).position(Integer.BYTES);
        int verdict = lacksTls ? PLAINTEXT : ACCEPTED;
        if (fields.getInt() != 0) {
            byte[] proof = link.read(BrokerCredentials.PROOF_BYTES);
            if (!lacksTls
                    && credentials.areConfigured()
                    && (proof.length < BrokerCredentials.PROOF_BYTES || !credentials.verify(statement(frame), proof))) {
                verdict = WRONG_CREDENTIALS;
            }
        }
        link.write((byte) (fields.getLong() == PROCESS ? verdict : OTHER_PROCESS));
    }

    private byte[] statement(byte[] frame) {
        return AuthenticationFrames.statement(frame, NO_REPLICA, group);
    }
}
