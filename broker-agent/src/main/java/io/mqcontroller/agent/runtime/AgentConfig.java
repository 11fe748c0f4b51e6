package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.core.ProducerTimeouts;
import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.config.Setting;
import io.mqcontroller.shared.config.SettingValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.commons.text.similarity.LevenshteinDistance;

/**
 * Reads and checks the agent's part of the broker's configuration. {@link AgentKeys} defines the keys.
 *
 * @param notices values that were understood otherwise than they are written, one line each
 */
public record AgentConfig(AgentSettings settings, Path identityFile, List<String> notices) {

    private static final Host NO_HOST = new Host("", "", "", "", Path.of(""));

    /** Linux drops a SIGKILL for process 1 that comes from inside its PID namespace, as the companion's does. */
    public static final String UNKILLABLE =
            "killFrozenBroker has no effect: the broker is process 1 of its container, which cannot"
                    + " be killed from inside; run"
                    + " the container with an init process (docker run --init, init: true in Compose, shareProcessNamespace: true"
                    + " in Kubernetes)";

    /** The broker's own data, as known when its configuration has been read. */
    public record Host(String cluster, String brokerName, String address, String haAddress, Path identityFile) {}

    /**
     * Names the master's Service.
     *
     * @param name {@code masterService}, which is also the name of its EndpointSlice
     * @param address {@code masterServiceAddress}; empty: its cluster IP
     */
    public record Service(String name, String address) {}

    /** Reads the keys before the broker exists, so {@link #settings} names none. */
    public static AgentConfig withoutHost(Properties properties) {
        return of(NO_HOST, properties);
    }

    /**
     * Reads the keys; others are the broker's business.
     *
     * @throws IllegalArgumentException that names all mistakes, one a line
     */
    public static AgentConfig of(Host host, Properties properties) {
        List<String> mistakes = new ArrayList<>();
        SettingValues values = SettingValues.DEFAULTS;
        for (Setting<?> key : AgentKeys.all()) {
            String text = text(properties, key.name());
            try {
                if (!text.isEmpty()) {
                    values = values.withText(key, text);
                } else if (key.required()) {
                    mistakes.add(key.name() + " is missing: " + key.type().range());
                }
            } catch (IllegalArgumentException e) {
                mistakes.add(key.name() + " " + e.getMessage() + ", not \"" + text + "\"");
            }
        }
        AgentSettings settings =
                new AgentSettings(host.cluster(), host.brokerName(), host.address(), host.haAddress(), values);
        AgentConfig config = new AgentConfig(settings, host.identityFile(), noticesOf(settings));
        config.roleChangeCommand().stream()
                .limit(1)
                .filter(program -> !Files.isExecutable(Path.of(program)))
                .forEach(program -> mistakes.add(
                        "roleChangeCommand must be the path of an executable program, not \"" + program + "\""));
        checkService(properties, mistakes);
        checkSpelling(properties, mistakes);
        if (!mistakes.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", mistakes));
        }
        return config;
    }

    private static List<String> noticesOf(AgentSettings settings) {
        List<String> notices = new ArrayList<>();
        if (settings.heartbeatIntervalMs() < settings.wantedHeartbeatIntervalMs()) {
            notices.add("brokerHeartbeatInterval is " + settings.heartbeatIntervalMs() + " ms, not "
                    + settings.wantedHeartbeatIntervalMs()
                    + " ms: three heartbeats must fit into masterLeaseMillis and controllerHeartBeatTimeoutMills");
        }
        if (settings.get(AgentKeys.KILL_FROZEN_BROKER)
                && ProcessHandle.current().pid() == 1) {
            notices.add(UNKILLABLE);
        }
        return List.copyOf(notices);
    }

    private static void checkService(Properties properties, List<String> mistakes) {
        if (text(properties, "masterService").isEmpty()) {
            if (!text(properties, "masterServiceAddress").isEmpty()) {
                mistakes.add("masterServiceAddress needs masterService, the name of a Kubernetes Service");
            }
            return;
        }
        String ownAddress = text(properties, "brokerIP1");
        if (!ownAddress.isEmpty() && !ownAddress.matches(AgentKeys.IPV4)) {
            mistakes.add("with masterService, brokerIP1 must be the Pod's IPv4 address, not \"" + ownAddress + "\"");
        }
        if (!text(properties, "masterAddress").isEmpty()) {
            mistakes.add("masterAddress cannot be combined with masterService; remove one of them");
        }
    }

    private static void checkSpelling(Properties properties, List<String> mistakes) {
        List<String> keys = AgentKeys.ownNames();
        for (String given : new TreeSet<>(properties.stringPropertyNames())) {
            for (String key : keys) {
                int differing = LevenshteinDistance.getDefaultInstance()
                        .apply(given.toLowerCase(Locale.ROOT), key.toLowerCase(Locale.ROOT));
                if (differing <= key.length() / 8 && !keys.contains(given)) {
                    mistakes.add(given + " is not a key; did you mean " + key + "?");
                }
            }
        }
    }

    private static String text(Properties properties, String key) {
        return properties.getProperty(key, "").strip();
    }

    /** The errors in the keys, and what this machine lacks for them, a line each. They are known before the store is opened. */
    public static List<String> mistakes(Properties properties) {
        List<String> mistakes = new ArrayList<>();
        try {
            withoutHost(properties);
        } catch (IllegalArgumentException e) {
            mistakes.addAll(e.getMessage().lines().toList());
        }
        mistakes.addAll(VirtualIpSetup.errors(properties, System.getenv("PATH")));
        return mistakes;
    }

    /**
     * Every key that the agent reads, with its effective value. None of them is a secret. Written to a file with {@link
     * BrokerConf#line}, they give the same configuration again.
     *
     * @throws IllegalArgumentException as {@link #of} does
     */
    public static SortedMap<String, String> effective(Properties properties) {
        AgentSettings settings = withoutHost(properties).settings();
        SettingValues values = settings.values()
                .with(AgentKeys.HEARTBEAT_INTERVAL_MS, settings.heartbeatIntervalMs())
                .with(AgentKeys.HEARTBEAT_TIMEOUT_MS, settings.heartbeatTimeoutMs());
        SortedMap<String, String> effective = new TreeMap<>();
        for (Setting<?> key : AgentKeys.all()) {
            effective.put(key.name(), values.find(key).map(AgentConfig::textOf).orElse(""));
        }
        return Collections.unmodifiableSortedMap(effective);
    }

    private static String textOf(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Object::toString).collect(Collectors.joining(";"));
        }
        return value instanceof Enum<?> constant ? constant.name().toLowerCase(Locale.ROOT) : value.toString();
    }

    /** The value of a key that is required, or has a default. */
    public <T> T get(Setting<T> key) {
        return settings.get(key);
    }

    /** The value of a key that need not be set; else "". */
    public String textOrEmpty(Setting<String> key) {
        return settings.values().find(key).orElse("");
    }

    public ProducerTimeouts producerTimeouts() {
        return settings.values().find(AgentKeys.PRODUCER_TIMEOUTS).orElse(ProducerTimeouts.NONE);
    }

    /** A program with its first arguments; or none. */
    public List<String> roleChangeCommand() {
        return settings.values()
                .find(AgentKeys.ROLE_CHANGE_COMMAND)
                .map(line -> List.of(line.split("\\s+")))
                .orElse(List.of());
    }

    public Optional<Service> masterService() {
        return settings.values()
                .find(AgentKeys.MASTER_SERVICE)
                .map(name -> new Service(name, textOrEmpty(AgentKeys.MASTER_SERVICE_ADDRESS)));
    }
}
