package io.mqcontroller.shared.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortProbeTest {
    private static PortState stateOf(int port) {
        return PortProbe.stateOf(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), null, 30_000);
    }

    @Test
    void thePortOfAProcessThatAcceptsNothingIsOpen() throws IOException {
        try (ServerSocket server = listening()) {
            assertEquals(PortState.OPEN, stateOf(server.getLocalPort()));
        }
    }

    @Test
    void aClosedPortIsRefused() throws IOException {
        int port;
        try (ServerSocket server = listening()) {
            port = server.getLocalPort();
        }
        assertEquals(PortState.REFUSED, stateOf(port));
    }

    @Test
    void anUnresolvedNameProvesNothing() {
        assertEquals(
                PortState.UNKNOWN,
                PortProbe.stateOf(InetSocketAddress.createUnresolved("nobody.invalid", 10_911), null, 30_000));
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }
}
