package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.PortState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PortProbeTest {
    private final PortProbe portProbe = new PortProbe();

    private PortState stateOf(String address) throws Exception {
        CompletableFuture<PortState> state = new CompletableFuture<>();
        portProbe.probe(address, state::complete);
        return state.get(30, TimeUnit.SECONDS);
    }

    @Test
    void anAddressAtWhichSomebodyListensIsNotRefused() throws Exception {
        try (ServerSocket server = listening()) {
            assertEquals(PortState.OPEN, stateOf("127.0.0.1:" + server.getLocalPort()));
        }
    }

    @Test
    void anAddressAtWhichNobodyListensIsRefused() throws Exception {
        int port;
        try (ServerSocket server = listening()) {
            port = server.getLocalPort();
        }
        assertEquals(PortState.REFUSED, stateOf("127.0.0.1:" + port));
    }

    @Test
    void aNameThatNobodyKnowsIsNotRefused() throws Exception {
        assertEquals(PortState.UNKNOWN, stateOf("nobody.invalid:10911"));
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }
}
