package io.mqcontroller.controller.config;

import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.config.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes a configuration of this controller from a file of RocketMQ's controller. */
public final class ConfigImport {
    private ConfigImport() {}

    /**
     * The keys of the file that have a meaning here, and the members, whichever Raft they were written for.
     *
     * @throws InvalidConfigException if the file can't be read, or names no members
     */
    public static SortedMap<String, String> of(Path file) throws InvalidConfigException {
        ConfigFile given = read(file);
        SortedMap<String, String> values = new TreeMap<>();
        given.values()
                .forEach((name, text) -> Settings.namedInAnyCase(name)
                        .filter(setting -> !text.isEmpty())
                        .ifPresent(setting -> values.put(setting.name(), text)));
        boolean ofJRaft = "jRaft".equalsIgnoreCase(given.values().get("controllerType"));
        if (ofJRaft || !values.containsKey(Settings.PEERS.name())) {
            values.putAll(
                    JRaftMembers.translate(given.values())
                            .orElseThrow(
                                    () -> new InvalidConfigException(
                                            List.of(
                                                    file
                                                            + ": names no members; it needs controllerDLegerPeers, or jRaftInitConf with the same"
                                                            + " number of addresses in jRaftControllerRPCAddr and this member's address in jRaftServerId"))));
        }
        return values;
    }

    /** What becomes of each key of the file, in words. */
    public static SortedMap<String, String> explain(Path file) throws InvalidConfigException {
        SortedMap<String, String> explained = new TreeMap<>();
        read(file).values().forEach((name, text) -> explained.put(name, whatBecomesOf(name)));
        return explained;
    }

    private static String whatBecomesOf(String name) {
        Optional<Setting<?>> setting = Settings.namedInAnyCase(name);
        if (setting.isPresent()) {
            return setting.get().name().equals(name)
                    ? "kept"
                    : "renamed: " + setting.get().name();
        } else if (name.startsWith("jRaft")) {
            return "converted to controllerDLegerPeers and controllerDLegerSelfId";
        }
        return RocketMqKeys.contains(name) ? "not used by this controller" + RocketMqKeys.advice(name) : "unknown";
    }

    private static ConfigFile read(Path file) throws InvalidConfigException {
        try {
            return ConfigFile.read(file);
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidConfigException(List.of(file + ": cannot be read: " + e.getMessage()));
        }
    }
}
