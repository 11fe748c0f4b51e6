package io.mqcontroller.agent.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.runtime.AgentFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class AgentFailureExitTest {
    /** Stands for a broker, whose other threads would keep it running. */
    static final class Broker {
        private Broker() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread.setDefaultUncaughtExceptionHandler(new OutOfMemoryExit());
            Runnable outOfThreads = () -> {
                throw new OutOfMemoryError("unable to create native thread");
            };
            Runnable work = switch (arguments[0]) {
                case "agent" ->
                    AgentFailure.ifEnds(() -> {
                        throw new IllegalStateException("a bug");
                    });
                case "service" -> outOfThreads;
                default -> workerOfPool(outOfThreads);
            };
            Thread thread = new Thread(work);
            thread.start();
            thread.join();
        }

        private static Runnable workerOfPool(Runnable task) {
            List<Runnable> workers = new CopyOnWriteArrayList<>();
            Executors.newSingleThreadExecutor(worker -> {
                        workers.add(worker);
                        return new Thread(() -> {});
                    })
                    .execute(task);
            return workers.get(0);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "agent, 70, mqbroker: exiting because the agent's thread",
        "service, 3, mqbroker: exiting because it is out of memory",
        "pool, 0, unable to create native thread"
    })
    void aBrokerExitsForItsSupervisorIfNothingReplacesAThread(String thread, int exitCode, String message)
            throws IOException, InterruptedException {
        Process broker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Broker.class.getName(),
                        thread)
                .redirectErrorStream(true)
                .start();

        String output = new String(broker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(exitCode, broker.waitFor(), output);
        assertTrue(output.contains(message), output);
    }
}
