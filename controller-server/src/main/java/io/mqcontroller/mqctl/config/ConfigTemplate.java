package io.mqcontroller.mqctl.config;

import io.mqcontroller.proto.config.BrokerConf;
import io.mqcontroller.proto.config.ConfigFile;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A configuration file from which others are made by setting some keys. Keys match in any letter case, as the programs read them. */
final class ConfigTemplate {
    private final SortedMap<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** @param reserved keys that the file must not have, beside those of TLS: its values would be lost without notice */
    ConfigTemplate(Path file, Collection<String> reserved) throws CallException {
        try {
            values.putAll(ConfigFile.read(file).values());
        } catch (IOException | IllegalArgumentException e) {
            throw new CallException(ExitCode.USAGE, "cannot read " + file + ": " + e);
        }
        for (String key : values.keySet()) {
            if (key.toLowerCase(Locale.ROOT).startsWith("tls.")
                    || reserved.stream().anyMatch(key::equalsIgnoreCase)) {
                throw new CallException(
                        ExitCode.USAGE,
                        file + " sets " + key + ", but this command writes the security settings; remove that line");
            }
        }
    }

    Optional<String> find(String key) {
        return Optional.ofNullable(values.get(key)).filter(value -> !value.isEmpty());
    }

    /** The text of the file with these values in place of its own. */
    String with(Map<String, String> changes) {
        SortedMap<String, String> changed = new TreeMap<>(values);
        changed.keySet().removeIf(key -> changes.keySet().stream().anyMatch(key::equalsIgnoreCase));
        changed.putAll(changes);
        StringBuilder text = new StringBuilder("# Written by mqctl security init.");
        changed.forEach((key, value) -> text.append('\n').append(BrokerConf.line(key, value)));
        return text.append('\n').toString();
    }
}
