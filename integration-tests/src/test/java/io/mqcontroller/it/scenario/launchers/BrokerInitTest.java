package io.mqcontroller.it.scenario.launchers;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the init of the broker image with scripts in place of the broker. */
@EnabledOnOs(OS.LINUX)
@Tag("extended")
class BrokerInitTest {
    @TempDir
    Path directory;

    @BeforeEach
    void writeConfiguration() throws IOException {
        Files.writeString(directory.resolve("broker.conf"), "brokerName=a");
    }

    @Test
    void aVariableBecomesOneLineAndARejectedConfigurationIsNotRetried() throws IOException {
        try (ManagedProcess init = start("cat \"$2\"; exit 2")) {
            assertEquals(2, init.awaitExit(60));
            assertEquals(List.of("brokerName=a", "secret={ $(id) \\\\ }"), init.lines());
        }
    }

    @Test
    void aCrashLoopEndsTheContainer() throws IOException {
        try (ManagedProcess init = start("echo started; exit 3")) {
            assertEquals(3, init.awaitExit(60));
            assertEquals(3, init.lines().stream().filter("started"::equals).count());
        }
    }

    @Test
    void sigtermReachesTheBrokerWhoseExitIsAwaited() throws IOException {
        try (ManagedProcess init = start(
                "trap 'sleep 0.2; echo stopped; exit 7' TERM; echo started; for i in $(seq 600); do sleep 0.1; done")) {
            await().until(() -> init.lines().contains("started"));
            assertEquals(7, init.terminate(60));
            assertEquals(List.of("started", "stopped"), init.lines());
        }
    }

    @Test
    void aFileToWhichNoLineCanBeAddedIsRejected() throws IOException {
        Files.writeString(directory.resolve("broker.conf"), "brokerName=a", StandardCharsets.UTF_16);
        try (ManagedProcess init = start("exit 0")) {
            assertEquals(2, init.awaitExit(60));
            assertTrue(init.tail(1).endsWith("save it as UTF-8"), init.tail(1));
        }
    }

    private ManagedProcess start(String broker) throws IOException {
        assertTrue(Files.writeString(directory.resolve("mqbroker"), "#!/bin/sh\n" + broker)
                .toFile()
                .setExecutable(true));
        return ManagedProcess.start(
                "init",
                directory,
                List.of(Checkout.root() + "/archive/image/src/broker/bin/broker-init", "-c", "broker.conf"),
                Map.of(
                        "PATH",
                        directory + ":" + System.getenv("PATH"),
                        "TMPDIR",
                        directory.toString(),
                        "MQBROKER_secret",
                        "{\r\n $(id) \\ }\n"));
    }
}
