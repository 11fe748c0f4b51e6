package io.mqcontroller.agent.companion;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.FakeController;
import io.mqcontroller.agent.runtime.PrintingListener;
import io.mqcontroller.proto.controller.BrokerEnd;
import io.mqcontroller.proto.controller.BrokerEndedRequest;
import io.mqcontroller.proto.controller.ClientFrame.KindCase;
import io.mqcontroller.proto.controller.CompanionState;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompanionTest {
    private static final String NAME_SERVER = "127.0.0.1:9876";
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final InetSocketAddress FREE_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @TempDir
    Path folder;

    private final AtomicInteger registrations = new AtomicInteger();
    private Path processFile;

    @BeforeEach
    void nameTheFile() {
        processFile = folder.resolve("companion.pid");
    }

    /** As on a full disk. Left alone, it would report the broker's end when its pipe is closed as garbage. */
    @Test
    void aProcessThatCannotBeRememberedIsEnded() throws Exception {
        Files.createDirectory(processFile);
        CompletableFuture<ProcessHandle> begun = new CompletableFuture<>();
        AgentListener log = new AgentListener() {
            @Override
            public void info(String message) {}

            @Override
            public void warn(String message, Throwable cause) {
                ProcessHandle.current()
                        .children()
                        .findAny()
                        .ifPresentOrElse(begun::complete, () -> begun.completeExceptionally(cause));
            }
        };
        try (Companion companion = companion(log)) {
            companion.start();
            begun.get(60, TimeUnit.SECONDS).onExit().get(60, TimeUnit.SECONDS);
        }
    }

    /** Linux tells when a process began by today's wall clock: once that was set, the next broker is told another time. */
    @Test
    void theNextBrokerFindsTheProcessAfterTheClockWasSet() throws Exception {
        try (Companion companion = companion(new PrintingListener())) {
            companion.start();
            await("the process runs")
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> Files.exists(processFile) && Files.size(processFile) > 0);
            String pid = Files.readString(processFile).strip().split(" ")[0];
            ProcessHandle process = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
            await("it has its arguments")
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> process.info().commandLine().orElse("").contains("-cp"));
            Files.writeString(processFile, pid + " 1000\n");

            assertTrue(Companion.takePortBack(processFile, FREE_PORT));
        }
    }

    @Test
    void theProcessGetsTheBrokersDnsCacheTime() throws Exception {
        System.setProperty("sun.net.inetaddr.ttl", "7");
        try (Companion companion = companion(new PrintingListener())) {
            companion.start();
            await("the process runs")
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> Files.exists(processFile) && Files.size(processFile) > 0);
            ProcessHandle process = ProcessHandle.of(
                            Long.parseLong(Files.readString(processFile).strip()))
                    .orElseThrow();
            String command = await("it has its arguments")
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> process.info().commandLine().orElse(""), line -> line.contains("-cp"));

            assertTrue(command.contains("-Dsun.net.inetaddr.ttl=7 "), command);
            assertFalse(command.contains("=null"), command);
        } finally {
            System.clearProperty("sun.net.inetaddr.ttl");
        }
    }

    @Test
    void theBrokerRegistersAgainWhenATunnelOpensOrCloses() throws Exception {
        try (Companion companion = companion(new PrintingListener())) {
            companion.start();
            await().atMost(60, TimeUnit.SECONDS).until(() -> registrations.get() == 1);
            assertTrue(companion.tunnelTo(NAME_SERVER).isPresent());

            ProcessHandle.of(Long.parseLong(Files.readString(processFile).strip()))
                    .orElseThrow()
                    .destroyForcibly();

            await().atMost(60, TimeUnit.SECONDS).until(() -> registrations.get() > 1);
            assertFalse(companion.tunnelTo(NAME_SERVER).isPresent());
        }
    }

    @Test
    @Tag("nightly")
    void aCompanionIsReadyFromTheLeadersResponseUntilItsExit() throws Exception {
        try (FakeController controller = new FakeController()) {
            AtomicReference<LastWill> will = new AtomicReference<>(underEpoch(0, 0));
            try (Companion companion = withWill(CompanionMain.class, will)) {
                assertEquals(CompanionState.COMPANION_STARTING, companion.state());
                companion.start();
                await("it has warmed up")
                        .atMost(60, TimeUnit.SECONDS)
                        .until(() -> companion.tunnelTo(NAME_SERVER).isPresent());
                assertEquals(CompanionState.COMPANION_STARTING, companion.state(), "it has reached no controller");

                will.set(underEpoch(0, 0, controller.address()));
                awaitState(companion, CompanionState.COMPANION_READY);

                ProcessHandle.of(Long.parseLong(Files.readString(processFile).strip()))
                        .orElseThrow()
                        .destroyForcibly();
                awaitState(companion, CompanionState.COMPANION_DOWN);
            }
        }
    }

    @Test
    void aCompanionThatStopsConfirmingIsSilent() {
        try (Companion companion = withWill(HungSinceLong.class, new AtomicReference<>(ofMaster(0)))) {
            companion.start();
            awaitState(companion, CompanionState.COMPANION_SILENT);
        }
    }

    /** Stands in for a companion whose last confirmation has just expired. */
    static final class HungSinceLong {
        private HungSinceLong() {}

        public static void main(String[] args) throws IOException {
            Pulse.open(Path.of(args[1])).confirmReady(Clock.monotonicMs() - ControllerKeepAlive.READY_MS);
            LastWill.awaitLast(new DataInputStream(System.in), _ -> {});
        }
    }

    private static void awaitState(Companion companion, CompanionState state) {
        await().atMost(60, TimeUnit.SECONDS).until(companion::state, state::equals);
    }

    private Companion withWill(Class<?> main, AtomicReference<LastWill> will) {
        return new Companion(
                main.getName(),
                CLASS_PATH,
                processFile,
                folder.resolve("companion.log"),
                () -> Optional.of(will.get().masterEpoch()),
                _ -> will.get(),
                () -> {},
                () -> {},
                new PrintingListener());
    }

    @Test
    @Tag("nightly")
    void theExitOfASlaveIsReportedWithoutAnEpoch() throws Exception {
        try (FakeController controller = new FakeController()) {
            controller.record(2, 5, List.of(1L, 2L));
            Process process = startWithoutBroker();
            try {
                try (DataOutputStream pipe = new DataOutputStream(process.getOutputStream())) {
                    underEpoch(0, 0, controller.address()).write(pipe);
                }
                assertTrue(process.waitFor(60, TimeUnit.SECONDS), "it has no clients to forward");
            } finally {
                process.destroyForcibly().waitFor();
            }
            BrokerEndedRequest report =
                    controller.requests(KindCase.BROKER_ENDED).getFirst().getBrokerEnded();
            assertEquals(1, report.getBrokerId());
            assertEquals(0, report.getMasterEpoch());
            assertEquals(BrokerEnd.BROKER_EXITED, report.getObserved());
        }
    }

    /** Starts the companion's process. The test plays the broker's end of the pipe. */
    private Process startWithoutBroker() throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        CLASS_PATH,
                        CompanionMain.class.getName(),
                        processFile.toString(),
                        Pulse.newFile().toString())
                .redirectErrorStream(true)
                .start();
    }

    @Test
    void anotherProcessWithItsNumberIsLeftAlone() throws Exception {
        Files.writeString(processFile, ProcessHandle.current().pid() + "\n");

        assertFalse(Companion.takePortBack(processFile, FREE_PORT));
    }

    /** A master may learn of a controller after its promotion, and only the leader listens to the companion. */
    @Test
    void aControllerThatBecomesKnownIsToldWithoutANewEpoch() throws Exception {
        AtomicReference<LastWill> will = new AtomicReference<>(ofMaster(0, "follower:1"));
        Path output = folder.resolve("companion.log");
        try (Companion companion = new Companion(
                WillPrinter.class.getName(),
                CLASS_PATH,
                processFile,
                output,
                () -> Optional.of(1),
                epoch -> will.getAndSet(ofMaster(0, "follower:1", "leader:1")),
                () -> {},
                () -> {},
                new PrintingListener())) {
            companion.start();
            await("the process knows the leader")
                    .atMost(20, TimeUnit.SECONDS)
                    .until(() ->
                            Files.exists(output) && Files.readString(output).contains("leader:1"));
        }
    }

    @Test
    void onlyAMasterShowsAPulse() throws Exception {
        try (Heart heart = new Heart(() -> {})) {
            Files.delete(heart.share());
            assertEquals(Pulse.RESTING, heart.pulse().lastBeatMs());

            heart.setMaster(true);
            long first =
                    await().atMost(60, TimeUnit.SECONDS).until(heart.pulse()::lastBeatMs, ms -> ms != Pulse.RESTING);
            await().atMost(60, TimeUnit.SECONDS).until(() -> heart.pulse().lastBeatMs() > first);

            heart.setMaster(false);
            await().atMost(60, TimeUnit.SECONDS).until(() -> heart.pulse().lastBeatMs() == Pulse.RESTING);
        }
    }

    /** Stands in for the companion's process, and prints the controllers of each will. */
    static final class WillPrinter {
        private WillPrinter() {}

        public static void main(String[] args) throws IOException {
            LastWill.awaitLast(new DataInputStream(System.in), will -> System.out.println(will.controllers()));
        }
    }

    private Companion companion(AgentListener log) {
        return new Companion(
                CompanionMain.class.getName(),
                CLASS_PATH,
                processFile,
                folder.resolve("companion.log"),
                () -> Optional.of(1),
                epoch -> ofMaster(0),
                () -> {},
                registrations::incrementAndGet,
                log);
    }

    /** The kernel closes what a killed broker had open one after the other, and it may have thousands of connections. */
    @Test
    void clientsArePassedOnAlsoIfThePortIsClosedAfterThePipe() throws Exception {
        Files.createFile(processFile);
        ServerSocket ofBroker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Process process = startWithoutBroker();
        try (BufferedReader said = process.inputReader()) {
            try (DataOutputStream pipe = new DataOutputStream(process.getOutputStream())) {
                ofMaster(ofBroker.getLocalPort()).write(pipe);
            }
            awaitLine(said, "as soon as port " + ofBroker.getLocalPort() + " is free");
            ofBroker.close();
            awaitOpen(ofBroker.getLocalPort());
        } finally {
            ofBroker.close();
            process.destroyForcibly().waitFor();
        }
    }

    static LastWill ofMaster(int port, String... controllers) {
        return underEpoch(1, port, controllers);
    }

    static LastWill underEpoch(int masterEpoch, int port, String... controllers) {
        return new LastWill(
                "DefaultCluster",
                "broker-a",
                1,
                masterEpoch,
                List.of(controllers),
                new LastWill.Login(false, Map.of(), Optional.empty()),
                List.of(NAME_SERVER),
                new LastWill.Port("127.0.0.1", port, "127.0.0.1:" + port, 60_000),
                List.of(),
                false,
                List.of());
    }

    private static void awaitLine(BufferedReader said, String part) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String line = said.readLine(); line != null; line = said.readLine()) {
            all.append(line).append('\n');
            if (line.contains(part)) {
                return;
            }
        }
        throw new AssertionError("not said: " + part + "\n" + all);
    }

    /** It looks for a successor of the broker for ten seconds, and tries to have the port in each turn. */
    private static void awaitOpen(int port) throws InterruptedException {
        boolean open = false;
        for (int i = 0; i < 500 && !open; i++) {
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
                open = client.isConnected();
            } catch (IOException notYet) {
                Thread.sleep(10);
            }
        }
        assertTrue(open, "nobody has opened port " + port);
    }
}
