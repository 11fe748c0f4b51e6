package io.mqcontroller.agent.companion;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class MemoryKeeperTest {
    @BeforeEach
    void needsItsPlatform() {
        assumeTrue(MemoryKeeper.isSupported());
    }

    /** Stands in for a broker, and prints the id of its keeper. */
    static final class Kept {
        private Kept() {}

        public static void main(String[] args) throws IOException {
            try (MemoryKeeper keeper = new MemoryKeeper()) {
                keeper.start();
                System.out.println(keeper.pid());
                System.in.readAllBytes();
            }
        }
    }

    @Test
    void theDescriptorsOfAKilledProcessCloseWhileItsMemoryIsKeptAndTheKeeperThenExits() throws Exception {
        Process broker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Kept.class.getName())
                .start();
        try (BufferedReader output = broker.inputReader()) {
            long keeper = Long.parseLong(output.readLine());
            awaitReady(keeper);
            // Holds the keeper back, so that the order of the events does not depend on time.
            signal("STOP", keeper);
            try {
                await().atMost(60, TimeUnit.SECONDS).until(() -> ThreadStates.isStopped(keeper));
                broker.toHandle().destroyForcibly();

                assertNull(output.readLine(), "the pipe is closed");
                broker.waitFor();
                assertTrue(hasMemory(keeper));
            } finally {
                signal("CONT", keeper);
            }
            await().atMost(60, TimeUnit.SECONDS).until(() -> !hasMemory(keeper));
        } finally {
            broker.destroyForcibly().waitFor();
        }
    }

    @Test
    void aKeeperHoldsOnlyItsPipeIgnoresSignalsAndEndsWithAGracefulStop() throws Exception {
        long pid;
        try (MemoryKeeper keeper = new MemoryKeeper()) {
            keeper.start();
            pid = keeper.pid();
            awaitReady(pid);
            try (Stream<Path> descriptors = Files.list(file(pid, "fd"))) {
                assertEquals(1, descriptors.count());
            }

            signal("TERM", pid);

            assertTrue(Files.readString(file(pid, "status")).contains("ShdPnd:\t0000000000004000"), "it stays pending");
        }
        assertFalse(Files.exists(file(pid, "comm")));
    }

    @Test
    void aBrokerThatHasStoppedStartsNone() throws IOException {
        MemoryKeeper keeper = new MemoryKeeper();
        keeper.close();

        keeper.start();

        assertEquals(0, keeper.pid());
    }

    private static void awaitReady(long pid) {
        await().atMost(60, TimeUnit.SECONDS)
                .until(() -> Files.readString(file(pid, "comm")).strip().equals(MemoryKeeper.NAME));
    }

    /** Not for a process that has exited, whether or not it has been reaped. */
    private static boolean hasMemory(long pid) {
        try {
            return Files.readString(file(pid, "maps")).contains("libjvm");
        } catch (IOException gone) {
            return false;
        }
    }

    private static Path file(long pid, String name) {
        return Path.of("/proc", Long.toString(pid), name);
    }

    private static void signal(String name, long pid) throws IOException, InterruptedException {
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid)
                        .start()
                        .waitFor());
    }
}
