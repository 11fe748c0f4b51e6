package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the tunnel between two plain sockets. */
@NullMarked
class NameServerTunnelTest {
    private static final int TIMEOUT_MS = 60_000;
    private ServerSocket nameServer;

    @BeforeEach
    void listen() throws IOException {
        nameServer = new ServerSocket(0, 1, InetAddress.getByName(NameServerTunnels.HOST));
        nameServer.setSoTimeout(TIMEOUT_MS);
    }

    @AfterEach
    void close() throws IOException {
        nameServer.close();
    }

    @Test
    void theNameServersEndOutlivesTheBrokers() throws IOException {
        try (NameServerTunnel tunnel = open(TIMEOUT_MS);
                Socket broker = connect(tunnel);
                Socket upstream = nameServer.accept()) {
            broker.getOutputStream().write(1);
            assertEquals(1, upstream.getInputStream().read());
            upstream.getOutputStream().write(2);
            assertEquals(2, broker.getInputStream().read());

            broker.shutdownOutput();
            assertReset(broker);

            upstream.setSoTimeout(100);
            assertThrows(SocketTimeoutException.class, upstream.getInputStream()::read);
        }
    }

    @Test
    void theNameServersEndClosesAfterLingering() throws IOException {
        try (NameServerTunnel tunnel = open(1);
                Socket broker = connect(tunnel);
                Socket upstream = nameServer.accept()) {
            broker.shutdownOutput();

            assertReset(upstream);
        }
    }

    @Test
    void theBrokerNoticesThatTheNameServerHasClosed() throws IOException {
        try (NameServerTunnel tunnel = open(10 * TIMEOUT_MS);
                Socket broker = connect(tunnel)) {
            nameServer.accept().close();

            assertReset(broker);
        }
    }

    @Test
    void aSlotOfAnEarlierListIsNotUsed() throws IOException {
        Path file = Pulse.newFile();
        Pulse pulse = Pulse.open(file);
        Files.delete(file);
        NameServerTunnels tunnels = new NameServerTunnels(pulse, text -> {});
        tunnels.update(List.of("a:1", "b:1", "no port"));

        assertEquals(
                Set.of("a:1"),
                NameServerTunnels.published(pulse, List.of("a:1", "c:1", "no port"))
                        .keySet());

        tunnels.update(List.of());
        assertEquals(Map.of(), NameServerTunnels.published(pulse, List.of("a:1")));
    }

    private NameServerTunnel open(long lingerMs) throws IOException {
        return new NameServerTunnel(NameServerTunnels.HOST + ":" + nameServer.getLocalPort(), lingerMs);
    }

    private static Socket connect(NameServerTunnel tunnel) throws IOException {
        return new Socket(NameServerTunnels.HOST, tunnel.port());
    }

    private static void assertReset(Socket socket) throws IOException {
        socket.setSoTimeout(TIMEOUT_MS);
        assertThrows(SocketException.class, socket.getInputStream()::read);
    }
}
