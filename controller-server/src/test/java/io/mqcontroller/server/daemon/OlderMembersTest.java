package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.wire.client.FakeController;
import io.mqcontroller.wire.client.Login;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OlderMembersTest {
    private static final Login OPERATOR =
            new Login(Optional.empty(), false, Optional.of(new Login.User("op", "secret")));
    private static final int PATIENCE_MS = 60_000;

    private volatile ServerFrame.Builder status = FakeController.status(StatusCode.NO_PERMISSION, "");
    private final FakeController n1 = new FakeController(request -> status);

    @BeforeEach
    void nameTheMember() {
        n1.be("c", "n1");
    }

    @AfterEach
    void stop() {
        n1.close();
    }

    @Test
    void aControllerDoesNotStartBesideAnOlderOneAndLeavesItsStoreAlone(@TempDir Path folder) {
        n1.run("0.6.0");
        // On a starved machine the answer can come too late, and then the controller rightly starts.
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            Path home = Files.createTempDirectory(folder, "n0");
            String message =
                    assertThrows(IOException.class, () -> start(home).close()).getMessage();
            assertTrue(
                    message.startsWith("controller n1 at " + n1.endpoint()
                            + " runs 0.6.0, but 0.7.0 or later is needed; first upgrade"),
                    message);
            assertFalse(Files.exists(home.resolve("store")));
        });
    }

    @Test
    void aHiddenVersionIsReadFromTheStatus() {
        status = FakeController.status(StatusCode.OK, "");
        status.getOperatorBuilder().getNodeStatusBuilder().setSoftwareVersion("0.5.0");
        String message = assertThrows(IOException.class, () -> ask(OPERATOR)).getMessage();
        assertTrue(message.contains("runs 0.5.0"), message);
    }

    @Test
    void aVersionThatStaysHiddenPasses() throws IOException {
        ask(Login.PLAIN);
        assertEquals(List.of(), n1.asked(), "no request that is bound to be rejected");
        ask(OPERATOR);
        assertEquals(1, n1.asked().size());
    }

    @Test
    void theOldestPeerPasses() {
        n1.run("0.7.0");
        assertDoesNotThrow(() -> ask(OPERATOR));
    }

    @Test
    void anotherControllerAtTheAddressOfAMemberPasses() {
        n1.run("0.6.0");
        n1.be("other", "n1");
        assertDoesNotThrow(() -> ask(Login.PLAIN));
        n1.be("c", "n7");
        assertDoesNotThrow(() -> ask(Login.PLAIN));
    }

    @Test
    void aMemberThatIsFrozenOrDownPasses() throws IOException {
        int port;
        try (ServerSocket frozen = listener()) {
            port = frozen.getLocalPort();
            assertDoesNotThrow(() -> ask(frozen.getLocalPort(), Login.PLAIN, 50));
        }
        assertDoesNotThrow(() -> ask(port, Login.PLAIN, 50));
    }

    private void ask(Login login) throws IOException {
        ask(n1.endpoint().port(), login, PATIENCE_MS);
    }

    private static void ask(int port, Login login, int timeoutMs) throws IOException {
        new OlderMembers("c", new NodeId("n0"), "test", login, timeoutMs)
                .rejectAmong(Map.of(new NodeId("n1"), new HostPort("127.0.0.1", port)));
    }

    private ControllerDaemon start(Path home) throws Exception {
        int port;
        try (ServerSocket free = listener()) {
            port = free.getLocalPort();
        }
        Path file = Files.write(
                home.resolve("controller.conf"),
                List.of(
                        "controllerDLegerGroup=c",
                        "controllerDLegerPeers=n0-127.0.0.1:" + port + ";n1-" + n1.endpoint(),
                        "controllerDLegerSelfId=n0",
                        "controllerStorePath=" + home.resolve("store"),
                        "diskReserveMegabytes=1",
                        "bindAddress=127.0.0.1",
                        "httpListenPort=0"));
        return ControllerDaemon.start(
                ConfigLoader.load(Optional.of(file), Map.of(), "/nowhere"), "test", (what, cause) -> {});
    }

    private static ServerSocket listener() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }
}
