package io.mqcontroller.agent.rocketmq.config;

import java.io.IOException;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.rocketmq.broker.BrokerPathConfigHelper;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.Configuration;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the default thread settings out of the file that {@code mqadmin updateBrokerConfig} writes. There they would outlive the
 * release and the TLS mode for which the agent chose them.
 */
@NullMarked
public final class WrittenConfiguration extends Configuration {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final String path;
    private final List<String> defaultLines;

    /** @param parts RocketMQ's objects with the effective values */
    WrittenConfiguration(String path, Properties file, Object... parts) {
        super(LOG, path, parts);
        this.path = path;
        registerConfig(file);
        defaultLines = DataPathDefaults.THREAD_KEYS.stream()
                .filter(key -> !file.containsKey(key))
                .map(key -> key + "=" + getAllConfigs().getProperty(key))
                .toList();
    }

    public static WrittenConfiguration of(BrokerSettings settings) {
        String chosen = settings.properties().getProperty("brokerConfigPath", "");
        return new WrittenConfiguration(
                chosen.isEmpty() ? BrokerPathConfigHelper.getBrokerConfigPath() : chosen,
                settings.properties(),
                settings.broker(),
                settings.server(),
                settings.client(),
                settings.store());
    }

    @Override
    public void persist() {
        String text = getAllConfigsFormatString()
                .lines()
                .filter(line -> !defaultLines.contains(line))
                .collect(Collectors.joining("\n", "", "\n"));
        try {
            MixAll.string2File(text, path);
        } catch (IOException e) {
            LOG.error("cannot write " + path + ", so the change lasts only until a restart", e);
        }
    }
}
