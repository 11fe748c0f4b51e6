package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class PortReturnTest {
    @RepeatedTest(10)
    void aCompanionThatExitsImmediatelyIsStillNoticed(@TempDir Path store) throws IOException {
        Path file = Files.createFile(store.resolve("companion.pid"));
        Process companion = new ProcessBuilder(
                        "sh",
                        "-c",
                        "echo; while [ -e \"$1\" ]; do :; done",
                        "-Dmqagent.companion=" + file,
                        file.toString())
                .start();
        try {
            assertEquals('\n', companion.getInputStream().read());
            Files.writeString(file, companion.pid() + "\n");

            assertTrue(Companion.takePortBack(file, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        } finally {
            companion.destroyForcibly();
        }
    }
}
