package io.mqcontroller.agent.config;

import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.mqcontroller.shared.broker.ClientSettings;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.rocketmq.common.MixAll;
import org.jspecify.annotations.NullMarked;

/** Reads the {@link ClientSettings} of the running broker, which an operator can change at any time. For one thread. */
@NullMarked
public final class EffectiveSettings implements Supplier<Map<String, String>> {

    /** Each reading visits several hundred fields. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<Object> parts;
    private Map<String, String> last;
    private long readNanos = System.nanoTime();

    public EffectiveSettings(BrokerSettings settings) {
        parts = List.of(settings.broker(), settings.store(), settings.auth());
        last = read(parts).changed();
    }

    static ClientSettings read(List<Object> parts) {
        Properties values = new Properties();
        parts.forEach(part -> values.putAll(MixAll.object2Properties(part)));
        return ClientSettings.ofBroker(
                values::getProperty, RocketMqRelease.running().has(Trait.ACL_1));
    }

    @Override
    public Map<String, String> get() {
        if (System.nanoTime() - readNanos >= FRESH_NANOS) {
            last = read(parts).changed();
            readNanos = System.nanoTime();
        }
        return last;
    }
}
