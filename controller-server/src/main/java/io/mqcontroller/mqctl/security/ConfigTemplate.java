package io.mqcontroller.mqctl.security;

import io.mqcontroller.shared.broker.RewrittenFile;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A configuration file from which others are made by setting some keys. Keys match in any letter case, as the programs read them. */
final class ConfigTemplate {
    private static final Pattern KEY_AND_COMMENT = Pattern.compile("([\\w.]+).*?(?:\\s(#.*))?");

    private static final String ADDED = "# Added by mqctl security.";

    static final ConfigTemplate EMPTY = new ConfigTemplate();

    private final List<String> lines;
    private final SortedMap<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private ConfigTemplate() {
        lines = List.of();
    }

    private ConfigTemplate(Path file) throws CallException {
        try {
            byte[] bytes = RewrittenFile.of(ConfigFile.bytesOf(file)).bytes();
            values.putAll(ConfigFile.parse(bytes).values());
            // The lines give only the order and the comments, so those in another encoding can be dropped.
            lines = new String(bytes, StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.indexOf(0) < 0 && line.indexOf('\uFFFD') < 0)
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            throw new CallException(ExitCode.USAGE, "cannot read " + file + ": " + e);
        }
    }

    /** @param reserved keys that the file must not have, beside those of TLS: its values would be lost without notice */
    ConfigTemplate(Path file, Collection<String> reserved) throws CallException {
        this(file);
        for (String key : values.keySet()) {
            if (key.toLowerCase(Locale.ROOT).startsWith("tls.")
                    || reserved.stream().anyMatch(key::equalsIgnoreCase)) {
                throw new CallException(
                        ExitCode.USAGE,
                        file + " sets " + key + ", but this command writes the security settings; remove that line");
            }
        }
    }

    /** Reads a file that already has its security settings. */
    static ConfigTemplate generated(Path file) throws CallException {
        return new ConfigTemplate(file);
    }

    Map<String, String> values() {
        return Collections.unmodifiableMap(values);
    }

    Optional<String> find(String key) {
        return Optional.ofNullable(values.get(key)).filter(value -> !value.isEmpty());
    }

    /** Its values with these in place of its own. An empty one removes its key. */
    SortedMap<String, String> valuesWith(Map<String, String> changes) {
        SortedMap<String, String> changed = new TreeMap<>(values);
        changed.keySet().removeIf(key -> changes.keySet().stream().anyMatch(key::equalsIgnoreCase));
        changed.putAll(changes);
        changed.keySet().removeIf(key -> "".equals(changes.get(key)));
        return changed;
    }

    /** The text of the file with these changes. A trailing comment moves up, because RocketMQ would misread it. */
    String with(Map<String, String> changes) {
        SortedMap<String, String> changed = valuesWith(changes);
        List<String> text = new ArrayList<>();
        for (String line : lines) {
            Matcher setting = KEY_AND_COMMENT.matcher(line);
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
                text.add(line);
            } else if (setting.matches() && changed.containsKey(setting.group(1))) {
                String key = changed.tailMap(setting.group(1)).firstKey();
                Optional.ofNullable(setting.group(2)).ifPresent(text::add);
                text.add(RewrittenFile.line(key, changed.remove(key)));
            }
        }
        if (!lines.isEmpty() && !lines.contains(ADDED)) {
            text.add("\n" + ADDED);
        }
        changed.forEach((key, value) -> text.add(RewrittenFile.line(key, value)));
        return String.join("\n", text) + "\n";
    }
}
