package io.mqcontroller.agent.companion;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.runtime.FakeController;
import io.mqcontroller.proto.controller.BrokerEnd;
import io.mqcontroller.proto.controller.ClientFrame.KindCase;
import java.io.DataOutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class WarmCompanionTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Each class, and each lambda above all, costs about a millisecond while sends wait. */
    @Test
    @Timeout(180)
    void noClassOfTheAgentIsLoadedBetweenTheExitAndTheFirstForwardedResponse(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("companion.log");
        Path memory = Pulse.newFile();
        Pulse.open(memory).beat(Pulse.RESTING);
        Process companion = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xlog:class+load:stdout:utctime",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CompanionMain.class.getName(),
                        Files.createFile(folder.resolve("companion.pid")).toString(),
                        memory.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try (FakeController controller = new FakeController();
                ServerSocket successor = new ServerSocket(0, 1, LOOPBACK)) {
            controller.locateSecond(LOOPBACK.getHostAddress() + ":" + successor.getLocalPort());
            controller.record(1, 1, List.of(1L, 2L));
            controller.assess(List.of(1L));
            int port;
            int linesBefore;
            try (DataOutputStream pipe = new DataOutputStream(companion.getOutputStream());
                    ServerSocket broker = new ServerSocket(0, 1, LOOPBACK)) {
                port = broker.getLocalPort();
                CompanionTest.ofMaster(port, controller.address()).write(pipe);
                patiently().until(() -> Files.readString(output).contains("the controllers respond"));
                linesBefore = Files.readAllLines(output).size();
                controller.record(2, 2, List.of(2L));
            }
            patiently().until(() -> !controller.requests(KindCase.BROKER_ENDED).isEmpty());
            assertEquals(
                    BrokerEnd.BROKER_EXITED,
                    controller
                            .requests(KindCase.BROKER_ENDED)
                            .getFirst()
                            .getBrokerEnded()
                            .getObserved());

            try (Socket client =
                    patiently().ignoreExceptions().until(() -> new Socket(LOOPBACK, port), Socket::isConnected)) {
                client.getOutputStream().write("the first request".getBytes(StandardCharsets.US_ASCII));
                try (Socket forwarded = successor.accept()) {
                    forwarded.getOutputStream().write(forwarded.getInputStream().read());
                    assertEquals('\r', client.getInputStream().read(), "the first byte of a PROXY header");
                }
            }

            assertEquals(
                    List.of(),
                    Files.readAllLines(output).stream()
                            .skip(linesBefore)
                            .filter(line -> line.contains("] io.mqcontroller."))
                            .toList());
        } finally {
            companion.destroyForcibly().waitFor();
        }
    }

    private static ConditionFactory patiently() {
        return await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(1));
    }
}
