package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.raft.simulation.LongProperty;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link UnauthenticatedClientsProgram} with a heap of 64 MB. {@code -Dseed} and {@code -Drounds} vary it. */
@Tag("extended")
class UnauthenticatedClientsTest {
    @Test
    void messagesWithoutCredentialsChangeNothingRevealNothingAndFitIntoASmallHeap(@TempDir Path folder)
            throws Exception {
        Path output = folder.resolve("output");
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dlogback.configurationFile=logback.xml",
                        "-cp",
                        System.getProperty("java.class.path"),
                        UnauthenticatedClientsProgram.class.getName(),
                        folder.toString(),
                        Long.toString(LongProperty.SEED.orElse(1)),
                        System.getProperty("rounds", "1"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = program.waitFor(5, TimeUnit.MINUTES);
            String log = Files.readString(output);
            assertTrue(ended && program.exitValue() == 0, log);
            assertFalse(log.contains("OutOf") || log.contains("\nFORGED") || log.contains("of-the-"), log);
            for (String protocol : List.of("peer", "rpc", "remoting", "http")) {
                assertTrue(log.contains("event=authentication_failed protocol=" + protocol), protocol);
            }
        } finally {
            program.destroyForcibly();
        }
    }
}
