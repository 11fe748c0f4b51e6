package io.mqcontroller.agent.rocketmq;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.rocketmq.process.OutOfMemoryExit;
import io.mqcontroller.agent.runtime.AgentFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class AgentFailureExitTest {
    /** Stands for a broker, whose other threads would keep it running. */
    static final class Broker {
        private Broker() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread.setDefaultUncaughtExceptionHandler(new OutOfMemoryExit());
            Thread agent = new Thread(AgentFailure.ifEnds(() -> {
                throw new IllegalStateException("a bug");
            }));
            agent.start();
            agent.join();
        }
    }

    @Test
    void aBrokerWhoseAgentHasFailedExitsForItsSupervisor() throws IOException, InterruptedException {
        Process broker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Broker.class.getName())
                .redirectErrorStream(true)
                .start();

        String output = new String(broker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(70, broker.waitFor(), output);
        assertTrue(output.contains("mqbroker: exiting because the agent's thread"), output);
    }
}
