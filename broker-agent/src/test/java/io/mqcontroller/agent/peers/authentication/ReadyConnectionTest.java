package io.mqcontroller.agent.peers.authentication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ReadyConnectionTest {
    private static BrokerCredentials credentials(boolean configured) {
        return new BrokerCredentials(configured ? List.of(new User("broker", "secret")) : List.of());
    }

    private static ProbedPort port(boolean hasCredentials) throws IOException {
        return new ProbedPort(credentials(hasCredentials), ReplicationTls.off());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void probesAndThenTheSlaveUseOneConnection(boolean slaveHasCredentials, boolean masterHasCredentials)
            throws IOException {
        try (ProbedPort port = port(masterHasCredentials)) {
            ReplicaAuthenticator slave = port.replica(credentials(slaveHasCredentials), ReplicationTls.off());
            port.probeBy(slave);
            port.probeBy(slave);

            port.replicateBy(slave);

            port.assertConnections(1);
        }
    }

    @Test
    void aReplicaThatWasRemovedAfterItsProbeIsRejected() throws IOException {
        try (ProbedPort port = port(true)) {
            ReplicaAuthenticator slave = port.replica(credentials(true), ReplicationTls.off());
            port.probeBy(slave);
            port.removeReplica();

            IOException rejection = assertThrows(IOException.class, () -> port.replicateBy(slave));

            assertTrue(rejection.toString().endsWith(Rejection.UNKNOWN_REPLICA.reason), rejection::toString);
        }
    }

    @Test
    void aConnectionThatHasDiedIsReplacedWithoutAFailure() throws IOException {
        try (ProbedPort port = port(true)) {
            ReplicaAuthenticator slave = port.replica(credentials(true), ReplicationTls.off());
            port.probeBy(slave);
            port.dropConnections();
            port.probeBy(slave);
            port.dropConnections();

            port.replicateBy(slave);
        }
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.2, false", "127.0.0.1, true"})
    void aConnectionIsNotUsedIfTheNameLeadsElsewhereOrTlsIsNeeded(String host, boolean encrypts) throws IOException {
        try (ProbedPort port = port(true)) {
            ReplicaAuthenticator slave = port.replica(credentials(true), ReplicationTls.off());
            port.probeBy(slave);
            int number = Integer.parseInt(port.address().substring("127.0.0.1:".length()));

            assertEquals(
                    Optional.empty(),
                    slave.probe().take(port.address(), new InetSocketAddress(host, number), encrypts));
        }
    }

    @Test
    void anOlderAgentPassesTheProbeAndLeavesNoConnection() throws Exception {
        try (ProbedPort port = port(false);
                ServerSocket older = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Integer> responding = new FutureTask<>(() -> {
                try (Socket probe = older.accept()) {
                    int bytes = probe.getInputStream().readNBytes(SlaveHandshake.BYTES).length;
                    probe.getOutputStream().write(1);
                    return bytes;
                }
            });
            new Thread(responding).start();
            ReplicationProbe probe =
                    port.replica(credentials(false), ReplicationTls.off()).probe();
            String address = "127.0.0.1:" + older.getLocalPort();

            probe.send(address, 1, ReplicationTlsMode.OFF, 60_000);

            assertEquals(SlaveHandshake.BYTES, responding.get());
            assertEquals(
                    Optional.empty(), probe.take(address, (InetSocketAddress) older.getLocalSocketAddress(), false));
        }
    }
}
