package io.mqcontroller.agent.config;

import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.core.LeaseMode;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the agent's keys, and the defaults that it gives to RocketMQ's keys, written as in a configuration file. */
@NullMarked
class ConfigurationGoldenTest {
    /** No other key may become required. */
    private static final String MINIMAL = """
            enableControllerMode = true
            controllerAddr = 127.0.0.1:9877
            rocketmqHome = /opt/rocketmq
            """;

    private static final List<String> ROCKETMQ_KEYS = List.of(
            "listenPort",
            "haListenPort",
            "haSendHeartbeatInterval",
            "brokerId",
            "brokerRole",
            "enableBuildConsumeQueueConcurrently");

    @Test
    void keysKeepTheirDefaults(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("broker.conf"), MINIMAL);
        BrokerSettings settings = BrokerSettings.read(BrokerArguments.parse("-c", file.toString()));
        Properties printed = new Properties();
        printed.load(new StringReader(String.join("\n", settings.lines(BrokerArguments.Print.ALL))));

        List<String> facts = new ArrayList<>();
        Stream.concat(AgentConfig.effective(settings.properties()).keySet().stream(), ROCKETMQ_KEYS.stream())
                .forEach(key -> facts.add((key + " = " + printed.getProperty(key)).strip()));
        // These depend on the release.
        DataPathDefaults.beside(new Properties(), new RocketMqRelease(5, 5, 1))
                .forEach((key, value) -> facts.add(key + " = " + value));
        for (LeaseMode mode : LeaseMode.values()) {
            facts.add("masterLeaseMode accepts " + mode.name().toLowerCase(Locale.ROOT));
        }
        GoldenFiles.assertCompatible("agent-configuration", facts);
    }
}
