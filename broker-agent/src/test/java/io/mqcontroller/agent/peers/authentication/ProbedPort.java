package io.mqcontroller.agent.peers.authentication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.ReplicaViews;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Serves a replication port for the replica 2, and counts its connections. An accepted slave gets an empty handshake. */
@NullMarked
final class ProbedPort implements AutoCloseable {
    private static final GroupIdentity GROUP = new GroupIdentity("C", "a");
    private static final int TIMEOUT_MS = 60_000;

    private final ServerSocketChannel port = ServerSocketChannel.open();
    private final AtomicInteger connections = new AtomicInteger();
    private final ReplicaAuthenticator master;
    private final PendingConnections pending = new PendingConnections((link, _) -> {
        byte[] handshake = new byte[AuthenticationFrames.BYTES];
        handshake[Integer.BYTES - 1] = 1;
        link.write(handshake);
    });
    private volatile List<ReplicaView> known = List.of(ReplicaViews.of(2, "127.0.0.1:1", "", true, true));

    ProbedPort(BrokerCredentials credentials, ReplicationTls tls) throws IOException {
        master = replica(credentials, tls);
        port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        new Thread(this::accept).start();
    }

    ReplicaAuthenticator replica(BrokerCredentials credentials, ReplicationTls tls) {
        return new ReplicaAuthenticator(
                credentials,
                GROUP,
                tls,
                new KnownReplicas(() -> known),
                _ -> CredentialsQuestion.Answer.CANNOT_AUTHENTICATE,
                0);
    }

    private void accept() {
        try {
            while (true) {
                var connection = port.accept();
                connections.incrementAndGet();
                pending.add(connection, master);
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    String address() {
        return "127.0.0.1:" + port.socket().getLocalPort();
    }

    void probeBy(ReplicaAuthenticator replica) throws IOException {
        replica.probe().send(address(), ReplicationProbe.PROCESS, master.tls().mode(), TIMEOUT_MS);
    }

    void replicateBy(ReplicaAuthenticator replica) throws IOException {
        replica.asSlave()
                .connect(address(), master.tls().mode(), new SlaveHandshake(2, false, false, false), TIMEOUT_MS)
                .link()
                .close();
    }

    void removeReplica() {
        known = List.of();
    }

    void dropConnections() {
        pending.close();
    }

    void assertConnections(int expected) {
        assertEquals(expected, connections.get());
    }

    @Override
    public void close() throws IOException {
        port.close();
        pending.close();
    }
}
