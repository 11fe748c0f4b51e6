package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.shared.broker.CentralKeys;
import io.mqcontroller.shared.broker.KeyClass;
import io.mqcontroller.shared.config.Setting;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the classes and types of keys against the release on the class path. */
@NullMarked
@Tag("stores")
class KeyClassTest {
    private static final List<String> SAMPLES = Stream.of(
                    "true false x 0.5 5s 04 SYNC_FLUSH ASYNC_FLUSH POP PULL PROM LOG safe strict available a:3000 10.0.0.1:9876",
                    "-1 0 1 19 20 49 50 99 100 299 300 499 500 20000 20001 60000 60001 600000 600001",
                    "2147483647 2147483648 1099511627776 1099511627777")
            .flatMap(line -> Stream.of(line.split(" ")))
            .toList();

    private final List<Object> parts = List.of(
            new BrokerConfig(),
            new AgentStoreConfig(),
            new AuthConfig(),
            new NettyServerConfig(),
            new NettyClientConfig());
    private final Set<String> keys = BrokerSettings.keys(parts);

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

    @Test
    void rocketMqReadsEveryCentralValueAsItIsStored() {
        for (String key : keys.stream().filter(CentralKeys::isCentral).toList()) {
            List<String> accepted = SAMPLES.stream()
                    .filter(value -> accepts(() -> CentralKeys.require(key, value)))
                    .toList();
            assertFalse(accepted.isEmpty(), key);
            for (String value : accepted) {
                String stored = CentralKeys.require(key, value);
                assertEquals(stored, TypedValues.require(key, stored, parts), key);
            }
        }
    }

    @Test
    void theDefaultOfEachCentralKeyCanBeSet() {
        for (Object part : parts) {
            Properties defaults = MixAll.object2Properties(part);
            for (String key : defaults.stringPropertyNames()) {
                String value = defaults.getProperty(key, "");
                if (CentralKeys.isCentral(key) && !value.isEmpty()) {
                    assertEquals(value, CentralKeys.require(key, value), key);
                }
            }
        }
    }

    @Test
    void theTableHasTheRangesOfTheAgent() {
        for (Setting<?> key : AgentKeys.all()) {
            // Only the agent checks the range of each element of that list.
            if (CentralKeys.isCentral(key.name()) && !key.equals(AgentKeys.PRODUCER_TIMEOUTS)) {
                for (String value : SAMPLES) {
                    assertEquals(
                            accepts(() -> key.type().parse(value)),
                            accepts(() -> CentralKeys.require(key.name(), value)),
                            key.name() + "=" + value);
                }
            }
        }
    }

    private static boolean accepts(Runnable check) {
        try {
            check.run();
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
