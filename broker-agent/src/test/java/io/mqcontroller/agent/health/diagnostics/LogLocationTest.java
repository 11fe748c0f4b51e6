package io.mqcontroller.agent.health.diagnostics;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.logging.ch.qos.logback.classic.LoggerContext;
import org.apache.rocketmq.logging.ch.qos.logback.classic.joran.JoranConfigurator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogLocationTest {
    /** The configuration differs between the releases. */
    @Test
    @Tag("stores")
    void theFilesOfRocketMqsOwnConfigurationAreFound(@TempDir Path home) throws Exception {
        LoggerContext logs = new LoggerContext();
        logs.putProperty("user.home", home.toString());
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(logs);
        try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream("/rmq.broker.logback.xml"))) {
            // RocketMQ renames the classes in the same way when it reads that file.
            String xml = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("\"ch.qos.", "\"org.apache.rocketmq.logging.ch.qos.");
            configurator.doConfigure(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
            Map.of("RocketmqBroker", "broker.log", "RocketmqStore", "store.log").forEach((logger, name) -> {
                logs.getLogger(logger).warn("the first entry opens the file");
                await().atMost(Duration.ofMinutes(1))
                        .ignoreException(IOException.class)
                        .until(() -> LogLocation.of(logs, logger), home.resolve("logs/rocketmqlogs/" + name)::equals);
            });
        } finally {
            logs.stop();
        }
    }

    @Test
    void aBrokerWithoutALogFileSaysSo() {
        assertThrows(IOException.class, () -> LogLocation.of(new LoggerContext(), "RocketmqBroker"));
    }
}
