package io.mqcontroller.it.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/** Runs command lines as an operator types them, and keeps their output. {@code $ROOT} is the checkout. */
final class Shell {
    static final long TIMEOUT_SECONDS = 900;

    private final Path directory;
    private int commands;

    Shell(String name) {
        String work = System.getenv("IT_KUBERNETES");
        if (work == null) {
            // Otherwise kubectl would drain the nodes of the developer's own cluster.
            throw new IllegalStateException("the test cluster is not running; use mvn verify -Pkubernetes");
        }
        directory = Path.of(work, "cluster", "commands", name);
    }

    /** The shell replaces itself with the command, so that signals reach it. */
    ManagedProcess start(String command) {
        return launch("exec " + command);
    }

    /** Returns the output of a command that must succeed. */
    String run(String command) {
        try (ManagedProcess process = launchForOutput(command)) {
            assertEquals(0, process.awaitExit(TIMEOUT_SECONDS), () -> command + "\n" + process.tail(40));
            return String.join("\n", process.lines()).strip();
        }
    }

    /** Returns the output of a command that must fail. */
    String fail(String command) {
        try (ManagedProcess process = launchForOutput(command)) {
            assertNotEquals(0, process.awaitExit(TIMEOUT_SECONDS), () -> command + "\n" + process.tail(40));
            return String.join("\n", process.lines()).strip();
        }
    }

    /** Only complete lines are read, and kubectl does not always end its last one. */
    private ManagedProcess launchForOutput(String command) {
        return launch("trap echo EXIT\n" + command);
    }

    private ManagedProcess launch(String script) {
        String name = "%04d".formatted(++commands);
        return ManagedProcess.start(
                name,
                directory,
                List.of("bash", "-eo", "pipefail", "-c", "echo \"$LOG_LINE\" >> index\n" + script),
                Map.of(
                        "ROOT",
                        Checkout.root().toString(),
                        "LOG_LINE",
                        name + " " + LocalTime.now(ZoneOffset.UTC) + " " + script));
    }
}
