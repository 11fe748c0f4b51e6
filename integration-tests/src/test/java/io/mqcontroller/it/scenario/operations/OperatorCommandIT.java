package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.operator.MqctlThread;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.operator.OperatorCommand.Result;
import io.mqcontroller.it.process.Patience;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code mqctl} inside the tests' JVM behaves like a process of its own. */
@NullMarked
class OperatorCommandIT {
    @ParameterizedTest
    @ValueSource(strings = {"group --help", "statsu", "status -o json"})
    void theResultIsThatOfTheLauncher(String command, @TempDir Path home) {
        assertTrue(MqctlThread.isSupported(), "the jars are outdated");
        OperatorCommand mqctl = new OperatorCommand(home, "");

        assertEquals(mqctl.throughLauncher().run(command.split(" ")), mqctl.run(command.split(" ")));
    }

    @Test
    void concurrentCallsHaveTheirOwnHomeAndOutput(@TempDir Path homes) throws Exception {
        List<FutureTask<Result>> calls = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            String name = "context" + i;
            OperatorCommand mqctl = new OperatorCommand(Files.createDirectory(homes.resolve(name)), "");
            calls.add(new FutureTask<>(() -> {
                mqctl.run("context", "add", name, "--endpoints", "127.0.0.1:1");
                return mqctl.run("context", "list", "-o", "plain");
            }));
        }
        calls.forEach(call -> new Thread(call).start());

        for (int i = 0; i < calls.size(); i++) {
            Result list = calls.get(i).get();
            assertEquals(1, list.output().lines().count(), list::toString);
            assertTrue(list.output().contains("context" + i), list::toString);
        }
    }

    @Test
    void aCommandThatTimesOutLeavesNoThread(@TempDir Path home) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            OperatorCommand mqctl = new OperatorCommand(home, "127.0.0.1:" + silent.getLocalPort());

            Exception failure =
                    assertThrows(IllegalStateException.class, () -> mqctl.runWithin(1, "watch", "--timeout=2s"));

            assertTrue(failure.toString().contains("did not end within 1 s"), failure::toString);
            Awaitility.await("mqctl's threads end")
                    .atMost(Patience.of(60))
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .map(Thread::getName)
                            .noneMatch(name -> name.equals("mqctl") || name.startsWith("ask-")));
        }
    }
}
