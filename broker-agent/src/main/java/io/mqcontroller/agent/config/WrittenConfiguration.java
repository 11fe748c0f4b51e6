package io.mqcontroller.agent.config;

import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.shared.broker.KeyClass;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.Configuration;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Checks, writes and applies the changes of {@code mqadmin updateBrokerConfig}, each by its {@link KeyClass}.
 * RocketMQ would apply any key, replace the file by all its values, unescaped, and show its secrets to any client.
 */
@NullMarked
public final class WrittenConfiguration extends Configuration {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final BrokerSettings settings;
    private final Set<String> keys;

    private WrittenConfiguration(BrokerSettings settings) {
        super(LOG, settings.broker(), settings.server(), settings.client(), settings.store());
        registerConfig(settings.properties());
        this.settings = settings;
        keys = BrokerSettings.keys(settings.parts());
    }

    public static WrittenConfiguration of(BrokerSettings settings) {
        return new WrittenConfiguration(settings);
    }

    /** @throws AbortProcessException with the response to a request of which nothing was applied */
    @Override
    public void update(Properties request) {
        SortedMap<String, String> changes = new TreeMap<>();
        Properties effectiveNow = new Properties();
        List<String> deferred = new ArrayList<>();
        try {
            for (String key : new TreeSet<>(request.stringPropertyNames())) {
                if (request.getProperty(key).strip().equals(Secrets.NOT_SHOWN)) {
                    // A dashboard writes back what it has read.
                    continue;
                }
                KeyClass keyClass = acceptedClassOf(key);
                String value = TypedValues.require(key, request.getProperty(key).strip(), settings.parts());
                changes.put(key, value);
                if (keyClass == KeyClass.NOW) {
                    effectiveNow.setProperty(key, value);
                } else {
                    deferred.add(key);
                }
            }
            if (changes.isEmpty()) {
                return;
            }
            requireStart(changes);
            write(changes, deferred);
        } catch (IllegalArgumentException e) {
            throw new AbortProcessException(ResponseCode.NO_PERMISSION, "nothing was changed: " + e.getMessage());
        }
        super.update(effectiveNow);
    }

    private KeyClass acceptedClassOf(String key) {
        String editFile = "edit " + settings.file() + ", and restart the broker";
        KeyClass keyClass = KeyClass.of(key)
                .filter(_ -> keys.contains(key))
                .orElseThrow(() -> new IllegalArgumentException(key
                        + " is not a key that this broker can change at run time; check its spelling, or " + editFile));
        keyClass.rejection(editFile).ifPresent(reason -> {
            throw new IllegalArgumentException(key + " cannot be changed at run time, because " + reason);
        });
        return keyClass;
    }

    /** Rejects values with which the agent would not start again. */
    private void requireStart(SortedMap<String, String> changes) {
        Properties changed = new Properties();
        changed.putAll(settings.properties());
        changed.putAll(changes);
        AgentConfig.withoutHost(changed);
    }

    private void write(SortedMap<String, String> changes, List<String> deferred) {
        Path file = settings.file();
        try {
            BrokerConfEditor.set(file, changes, keys);
            Secrets.protect(file, new PrivateFiles(line -> LOG.info("agent: {}", line)));
        } catch (IOException e) {
            if (!deferred.isEmpty()) {
                throw new IllegalArgumentException(
                        String.join(", ", deferred) + " can change only with a restart, and " + file
                                + " cannot be written (" + e + "); edit the file, and restart the broker",
                        e);
            }
            LOG.error("cannot write " + file + ", so the change lasts only until a restart", e);
        }
        deferred.forEach(key -> LOG.warn("agent: the new value of {} takes effect at the next start", key));
    }

    /** The response to {@code mqadmin getBrokerConfig}. Plug-ins read their secrets from {@link #getAllConfigs}. */
    @Override
    public String getAllConfigsFormatString() {
        // Only this call brings the values up to date.
        super.getAllConfigsFormatString();
        Properties all = getAllConfigs();
        StringBuilder text = new StringBuilder();
        for (String key : new TreeSet<>(all.stringPropertyNames())) {
            String value = all.getProperty(key);
            boolean wellFormed = keys.contains(key)
                    || !settings.properties().containsKey(key)
                    || Secrets.shownKey(key, value).equals(key);
            if (wellFormed) {
                text.append(key + "=" + Secrets.shownValue(key, value) + "\n");
            }
        }
        return text.toString();
    }

    /** Writes nothing, because {@link #update} has written the changed keys. */
    @Override
    public void persist() {}
}
