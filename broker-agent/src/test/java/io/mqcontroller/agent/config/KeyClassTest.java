package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.shared.broker.KeyClass;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the classes of keys against the release on the class path. */
@NullMarked
@Tag("stores")
class KeyClassTest {
    private final Set<String> keys = BrokerSettings.keys(List.of(
            new BrokerConfig(),
            new AgentStoreConfig(),
            new AuthConfig(),
            new NettyServerConfig(),
            new NettyClientConfig()));

    @Test
    void eachKeyHasAClass() {
        assertTrue(keys.containsAll(List.of("flushDiskType", "masterLeaseMode")));
        assertEquals(
                List.of(),
                keys.stream().filter(key -> KeyClass.of(key).isEmpty()).toList(),
                "read where these keys are used, and add them to key-classes.txt");
    }

    @Test
    void noKeyThatIsNamedLikeAPathOrAProgramIsAccepted() {
        assertEquals(
                List.of(),
                keys.stream()
                        .filter(key -> key.matches("storePath.*|.*(Paths?|Dir|Home|Command|PlugIn|Provider)"))
                        .filter(key -> KeyClass.of(key)
                                .flatMap(known -> known.rejection(""))
                                .isEmpty())
                        .toList());
    }
}
