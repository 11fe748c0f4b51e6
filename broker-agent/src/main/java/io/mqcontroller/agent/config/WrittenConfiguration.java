package io.mqcontroller.agent.config;

import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.shared.broker.KeyClass;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.Configuration;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Changes the configuration of a running broker, each key by its {@link KeyClass}. It applies the central settings, and checks, writes and
 * applies the changes of {@code mqadmin updateBrokerConfig}.
 * RocketMQ would apply any key, replace the file by all its values, unescaped, and show its secrets to any client.
 */
@NullMarked
public final class WrittenConfiguration extends Configuration {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Holds the objects of the running broker. */
    private final BrokerSettings settings;

    private final Set<String> keys;
    private final Map<String, String> startedWith;
    private final Set<String> readByProxy;
    private final Consumer<Set<String>> onChange;

    /** The keys whose central value has changed since the start. */
    private final SortedSet<String> changedCentrally = new TreeSet<>();

    private volatile Outcome outcome;

    /**
     * What has become of the newest central settings.
     *
     * @param pendingRestart the keys whose value changes at the next start
     */
    record Outcome(CentralOverlay overlay, List<String> pendingRestart) {}

    private WrittenConfiguration(CentralOverlay start, boolean withProxy, Consumer<Set<String>> onChange) {
        BrokerSettings running = start.settings();
        super(LOG, running.broker(), running.server(), running.client(), running.store());
        settings = running;
        registerConfig(settings.properties());
        keys = BrokerSettings.keys(settings.parts());
        startedWith = settings.values();
        readByProxy = withProxy ? Set.of(AddressCheck.NAME_SERVERS) : Set.of();
        this.onChange = onChange;
        outcome = new Outcome(start, List.of());
    }

    /**
     * Takes over the configuration with which a broker starts.
     *
     * @param withProxy whether a proxy runs in the process; it reads the name servers only at its start
     * @param onChange takes the keys that have changed in the running broker; it must not block
     */
    public static WrittenConfiguration of(CentralOverlay start, boolean withProxy, Consumer<Set<String>> onChange) {
        return new WrittenConfiguration(start, withProxy, onChange);
    }

    Outcome outcome() {
        return outcome;
    }

    /** Replaces the central settings. A key that has none any more returns to the file's value or to its default. Writes no file. */
    synchronized void follow(CentralSettings central) {
        CentralOverlay before = outcome.overlay();
        CentralOverlay next = CentralOverlay.of(before.file(), central);
        Map<String, String> values = next.settings().values();
        SortedSet<String> changed = next.keysChangedSince(before);
        changedCentrally.addAll(changed);
        apply(changed.stream().filter(key -> canChangeNow(key, values)).toList(), next.settings());
        List<String> pending = changedCentrally.stream()
                .filter(key -> KeyClass.of(key).orElseThrow() == KeyClass.NOW && !readByProxy.contains(key)
                        ? !canChangeNow(key, values)
                        : !Objects.equals(values.get(key), startedWith.get(key)))
                .toList();
        outcome = new Outcome(next, pending);
        LOG.info(
                "agent: event=central_settings revision={} changed={} pendingRestart={}",
                central.getRevision(),
                changed,
                pending);
        List<String> known = before.describe();
        next.describe().stream().filter(line -> !known.contains(line)).forEach(line -> LOG.info("agent: {}", line));
    }

    /** RocketMQ cannot return to having no value, as with a list of name servers that only a central setting has given. */
    private static boolean canChangeNow(String key, Map<String, String> values) {
        return KeyClass.of(key).orElseThrow() == KeyClass.NOW
                && !values.getOrDefault(key, "").isEmpty();
    }

    /** Gives these keys of the running broker the values that they have in another configuration. */
    private void apply(List<String> changed, BrokerSettings source) {
        Map<String, String> values = source.values();
        Properties update = new Properties();
        for (String key : changed) {
            // These two keys mean something else while they are unset.
            if (key.equals("fileReservedTime") && !source.store().hasWrittenRetention()) {
                settings.store().unsetRetention(source.store().configuredRetentionHours());
            } else if (key.equals("minInSyncReplicas") && !source.store().isMinimumWritten()) {
                settings.store().unsetMinimum();
            } else {
                update.setProperty(key, values.getOrDefault(key, ""));
            }
        }
        super.update(update);
        onChange.accept(Set.copyOf(changed));
    }

    /** @throws AbortProcessException with the response to a request of which nothing was applied */
    @Override
    public synchronized void update(Properties request) {
        SortedMap<String, String> changes = new TreeMap<>();
        List<String> effectiveNow = new ArrayList<>();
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
                    effectiveNow.add(key);
                } else {
                    deferred.add(key);
                }
            }
            if (changes.isEmpty()) {
                return;
            }
            BrokerSettings file = requireStart(changes);
            write(changes, deferred);
            outcome = new Outcome(outcome.overlay().onFile(file), outcome.pendingRestart());
            apply(effectiveNow, file);
        } catch (IllegalArgumentException e) {
            throw new AbortProcessException(ResponseCode.NO_PERMISSION, "nothing was changed: " + e.getMessage());
        }
    }

    private KeyClass acceptedClassOf(String key) {
        CentralSetting central = outcome.overlay().accepted().get(key);
        if (central != null) {
            throw new IllegalArgumentException(key + " is a central setting; change it with \"mqctl config set " + key
                    + " VALUE " + CentralOverlay.optionsFor(central) + "\", or remove it with \"mqctl config unset\"");
        }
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

    /** Returns the file's configuration with the changes, unless the agent would not start with it. */
    private BrokerSettings requireStart(SortedMap<String, String> changes) {
        BrokerSettings file = outcome.overlay().file();
        BrokerSettings changed = file.with(changes);
        List<String> errors = changed.errorsBeyond(file);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", errors));
        }
        return changed;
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
