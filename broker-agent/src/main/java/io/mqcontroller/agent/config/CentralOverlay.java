package io.mqcontroller.agent.config;

import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.broker.CentralKeys;
import io.mqcontroller.shared.broker.MessageBounds;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lays the central settings that a broker accepts over its file. The result depends on nothing else, so a running broker and its next start
 * agree on it. The controllers are not trusted to have checked anything.
 *
 * @param file the configuration without central settings
 * @param settings the configuration with the accepted ones
 * @param accepted by key
 * @param rejected the reasons, by key; the file's value or the default applies to such a key
 */
@NullMarked
public record CentralOverlay(
        BrokerSettings file,
        CentralSettings central,
        BrokerSettings settings,
        SortedMap<String, CentralSetting> accepted,
        SortedMap<String, String> rejected) {
    /** The controllers store 100 for a cluster, and 100 for a group. */
    private static final int MAX_SETTINGS = 200;

    /** Longer than any key of RocketMQ. */
    private static final int MAX_KEY_LENGTH = 64;

    /** Builds new objects of RocketMQ for the result, and changes none of the given ones. */
    public static CentralOverlay of(BrokerSettings file, CentralSettings central) {
        SortedMap<String, CentralSetting> accepted = new TreeMap<>();
        SortedMap<String, String> rejected = new TreeMap<>();
        Set<String> keys = BrokerSettings.keys(file.parts());
        central.getSettingsList().stream().limit(MAX_SETTINGS).forEach(setting -> {
            try {
                accepted.put(setting.getKey(), checked(setting, file, keys));
            } catch (IllegalArgumentException e) {
                rejected.put(shownKey(setting), String.valueOf(e.getMessage()));
            }
        });
        BrokerSettings settings = file.with(valuesOf(accepted));
        if (!accepted.isEmpty() && !settings.errorsBeyond(file).isEmpty()) {
            rejectWhatPreventsStart(file, accepted, rejected);
            settings = file.with(valuesOf(accepted));
        }
        return new CentralOverlay(file, central, settings, accepted, rejected);
    }

    static String shownKey(CentralSetting setting) {
        String key = setting.getKey();
        return MessageBounds.printable(key.substring(0, Math.min(key.length(), MAX_KEY_LENGTH)));
    }

    private static CentralSetting checked(CentralSetting setting, BrokerSettings file, Set<String> keys) {
        String key = setting.getKey();
        String value = CentralKeys.require(key, setting.getValue());
        if (!keys.contains(key)) {
            throw new IllegalArgumentException("RocketMQ " + RocketMqRelease.running() + " has no such key");
        }
        if (file.checksClients() && !setting.getAuthenticated()) {
            throw new IllegalArgumentException("the broker enforces ACLs, and the author was not authenticated;"
                    + " set authenticationEnabled on the controllers, and set the key again as a user");
        }
        if (Stream.of(file.broker().getConfigBlackList().split(";"))
                .map(String::strip)
                .anyMatch(key::equals)) {
            throw new IllegalArgumentException("the broker's configBlackList names this key");
        }
        return setting.toBuilder()
                .setValue(TypedValues.require(key, value, file.parts()))
                .build();
    }

    private static void rejectWhatPreventsStart(
            BrokerSettings file, SortedMap<String, CentralSetting> accepted, SortedMap<String, String> rejected) {
        for (CentralSetting setting : List.copyOf(accepted.values())) {
            String key = setting.getKey();
            Map<String, String> soFar = valuesOf(accepted.headMap(key));
            soFar.put(key, setting.getValue());
            List<String> errors = file.with(soFar).errorsBeyond(file);
            if (!errors.isEmpty()) {
                accepted.remove(key);
                rejected.put(key, "the broker would not start with it: " + errors.getFirst());
            }
        }
    }

    private static Map<String, String> valuesOf(Map<String, CentralSetting> settings) {
        Map<String, String> values = new TreeMap<>();
        settings.forEach((key, setting) -> values.put(key, setting.getValue()));
        return values;
    }

    /** The same after a change of keys of the file that have no central setting. */
    CentralOverlay onFile(BrokerSettings changed) {
        return new CentralOverlay(changed, central, changed.with(valuesOf(accepted)), accepted, rejected);
    }

    /** The keys whose accepted value differs from that in another overlay, or that only one of the two has. */
    SortedSet<String> keysChangedSince(CentralOverlay other) {
        Map<String, String> now = valuesOf(accepted);
        Map<String, String> before = valuesOf(other.accepted);
        SortedSet<String> keys = new TreeSet<>(now.keySet());
        keys.addAll(before.keySet());
        keys.removeIf(key -> now.getOrDefault(key, "").equals(before.getOrDefault(key, "")));
        return keys;
    }

    /** The options with which {@code mqctl config} reaches this setting. */
    static String optionsFor(CentralSetting setting) {
        String group = setting.getScope().getBrokerName();
        return MessageBounds.printable(
                "--cluster " + setting.getScope().getCluster() + (group.isEmpty() ? "" : " --group " + group));
    }

    /** A line for each central setting, with its author, or with the reason for its rejection. */
    public List<String> describe() {
        List<String> lines = new ArrayList<>();
        accepted.forEach((key, setting) -> lines.add(key + "=" + setting.getValue() + " is a central setting ("
                + optionsFor(setting) + "), set by " + MessageBounds.printable(setting.getAuthor()) + " at "
                + Instant.ofEpochMilli(setting.getAtWallMs()).truncatedTo(ChronoUnit.SECONDS)));
        rejected.forEach((key, reason) -> lines.add("the central setting " + key + " is not used: " + reason));
        return lines;
    }

    /** Lines that say where each value comes from. */
    public List<String> origins(BrokerArguments arguments) {
        List<String> lines = describe();
        SortedSet<String> written = new TreeSet<>(file.properties().stringPropertyNames());
        written.retainAll(BrokerSettings.keys(file.parts()));
        written.removeAll(accepted.keySet());
        if (!accepted.containsKey(AddressCheck.NAME_SERVERS) && file.broker().getNamesrvAddr() != null) {
            BrokerSettings.nameServersBesideFile(arguments, file.properties()).ifPresent(source -> {
                written.remove(AddressCheck.NAME_SERVERS);
                lines.add(AddressCheck.NAME_SERVERS + " comes from " + source);
            });
        }
        lines.add("these keys come from " + file.file() + ": " + String.join(", ", written));
        lines.add("all other keys have their defaults");
        return lines;
    }

    /** The lines that the file needs before RocketMQ's own launcher or an agent of 0.7.0 starts it. Neither knows central settings. */
    public List<String> missingWithoutAgent() {
        Properties literal = BrokerConf.readAsRocketMq(file.file());
        Stream<String> ofCentral = valuesOf(accepted).entrySet().stream()
                .filter(entry -> !entry.getValue().equals(literal.getProperty(entry.getKey())))
                .map(entry -> BrokerConf.chosenLine(entry.getKey(), entry.getValue()));
        return Stream.concat(settings.missingWithoutAgent().stream(), ofCentral)
                .distinct()
                .toList();
    }
}
