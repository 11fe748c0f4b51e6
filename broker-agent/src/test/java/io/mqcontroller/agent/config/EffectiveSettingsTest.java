package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.shared.broker.ClientSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks {@link ClientSettings} against the configuration classes of the release on the class path. */
@NullMarked
@Tag("stores")
class EffectiveSettingsTest {

    private final MessageStoreConfig store = new MessageStoreConfig();
    private final List<Object> parts =
            List.of(new BrokerConfig(), store, new AuthConfig(), new NettyServerConfig(), new NettyClientConfig());

    @Test
    void eachKeyIsEitherVisibleToClientsOrInternal() throws IOException {
        Set<String> keys = BrokerSettings.keys(parts);
        assertTrue(keys.contains("maxMessageSize"));

        keys.removeAll(AgentKeys.ownNames());
        keys.removeAll(ClientSettings.keys());
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/internal-broker-keys.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> List.of(line.split(" ", -1)).forEach(keys::remove));
        }
        assertEquals(
                Set.of(),
                keys,
                "add these keys to ClientSettings if clients can notice them, and else to internal-broker-keys.txt");
    }

    @Test
    void onlyValuesOtherThanTheDefaultsAreReported() {
        store.setMaxMessageSize(65_536);

        Map<String, String> reported =
                new TreeMap<>(EffectiveSettings.read(parts).changed());

        reported.values().removeIf(ClientSettings.UNSUPPORTED::equals);
        assertEquals(Map.of("acl", "none", "brokerPermission", "6", "maxMessageSize", "65536"), reported);
    }
}
