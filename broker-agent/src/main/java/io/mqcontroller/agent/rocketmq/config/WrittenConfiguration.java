package io.mqcontroller.agent.rocketmq.config;

import io.mqcontroller.proto.config.BrokerConfEditor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.rocketmq.broker.BrokerPathConfigHelper;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.Configuration;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Checks, writes and applies the changes of {@code mqadmin updateBrokerConfig}. RocketMQ would apply any key, and replace the file by
 * all its values, unescaped.
 */
@NullMarked
public final class WrittenConfiguration extends Configuration {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private static final Pattern PROGRAMS_AND_PATHS =
            Pattern.compile("roleChangeCommand|.*(PlugIn|Provider|Strategy|Home|Path).*");

    private final Path file = Path.of(BrokerPathConfigHelper.getBrokerConfigPath());
    private final Set<String> keys;

    private WrittenConfiguration(BrokerSettings settings) {
        super(LOG, settings.broker(), settings.server(), settings.client(), settings.store());
        registerConfig(settings.properties());
        keys = BrokerSettings.keys(settings.parts());
    }

    public static WrittenConfiguration of(BrokerSettings settings) {
        return new WrittenConfiguration(settings);
    }

    /** @throws AbortProcessException with the response to a request of which nothing was applied */
    @Override
    public void update(Properties request) {
        SortedMap<String, String> changes = new TreeMap<>();
        request.stringPropertyNames()
                .forEach(key -> changes.put(key, request.getProperty(key).strip()));
        try {
            changes.forEach(this::check);
            BrokerConfEditor.set(file, changes, keys);
        } catch (IllegalArgumentException e) {
            throw new AbortProcessException(ResponseCode.NO_PERMISSION, "nothing was changed: " + e.getMessage());
        } catch (IOException e) {
            LOG.error("cannot write " + file + ", so the change lasts only until a restart", e);
        }
        super.update(request);
    }

    private void check(String key, String value) {
        if (!keys.contains(key) || PROGRAMS_AND_PATHS.matcher(key).matches()) {
            throw new IllegalArgumentException(
                    key + " cannot be changed at run time; edit " + file + ", and restart the broker");
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the value of " + key + " has a control character; remove it");
        }
    }

    /** Writes nothing, because {@link #update} has written the changed keys. */
    @Override
    public void persist() {}
}
