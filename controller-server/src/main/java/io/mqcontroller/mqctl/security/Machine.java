package io.mqcontroller.mqctl.security;

import io.mqcontroller.shared.config.FileText;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Describes one machine as the file of {@code --machines} does. Each line there has an address and words such as {@code zone=a}. The
 * address {@code *} gives defaults for all machines.
 *
 * @param words the values by their keys, including the defaults
 */
@NullMarked
record Machine(String host, Map<String, String> words) {
    static final String NAME_SERVER = "namesrv";

    private static final String ALL = "*";
    private static final List<String> KEYS = List.of(
            NAME_SERVER,
            "broker",
            "broker2",
            "zone",
            "broker-dir",
            "broker2-dir",
            "controller-java-opts",
            "namesrv-java-opts",
            "broker-java-opts",
            "java-home",
            "operators");
    private static final Pattern SETTING =
            Pattern.compile("(controller|namesrv|broker2?)\\.[\\w.]+|sysctl\\.[\\w./*-]+");

    /** It becomes the name of a directory. */
    private static final Pattern HOST = Pattern.compile("\\*|[A-Za-z0-9:][\\w.:-]{0,252}");

    private static final Pattern QUOTED_OR_BLANK = Pattern.compile("(\"(?:[^\"\\\\]|\\\\.)*+\")|[\\p{Z}\\p{Cf}]");
    private static final Pattern OTHER_QUOTE = Pattern.compile("['\\p{Pi}\\p{Pf}].*");

    private static final Pattern WORD = Pattern.compile(
            "\\G\\s++(?:#.*|(?<key>[^\\s=\"]++)(?:=(?:\"(?<quoted>(?:[^\"\\\\]|\\\\[\"\\\\])*+)\"|(?<plain>[^\\s\"]*+)))?)(?!\\S)");

    static List<Machine> readAll(Path file) throws CallException {
        List<String> lines;
        try {
            lines = FileText.read(file).lines().map(Machine::withPlainSpaces).toList();
        } catch (IOException e) {
            throw new CallException(ExitCode.USAGE, "cannot read " + file + ": " + e);
        }
        Map<String, Map<String, String>> byHost = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                    readLine(lines.get(i), byHost);
                }
            } catch (IllegalArgumentException e) {
                throw new CallException(ExitCode.USAGE, file + ", line " + (i + 1) + ": " + e.getMessage());
            }
        }
        Map<String, String> defaults = Optional.ofNullable(byHost.remove(ALL)).orElse(Map.of());
        List<Machine> machines = new ArrayList<>();
        byHost.forEach((host, own) -> {
            Map<String, String> words = new HashMap<>(defaults);
            words.putAll(own);
            machines.add(new Machine(host, Map.copyOf(words)));
        });
        return machines;
    }

    /** Text from a web page or a Chinese keyboard has spaces that would otherwise become part of a group's name. */
    private static String withPlainSpaces(String line) {
        return QUOTED_OR_BLANK
                .matcher(line)
                .replaceAll(match -> match.group(1) == null ? " " : "$1")
                .strip();
    }

    /** A value may be a secret, so no message repeats one. */
    private static void readLine(String line, Map<String, Map<String, String>> byHost) {
        String host = line.split("\\s", 2)[0];
        if (!HOST.matcher(host).matches()) {
            throw new IllegalArgumentException(
                    "a line must begin with a machine's address, or with * for all machines");
        }
        Map<String, String> words = byHost.computeIfAbsent(host, _ -> new HashMap<>());
        String rest = line.substring(host.length());
        Matcher word = WORD.matcher(rest);
        int end = 0;
        for (; word.find(); end = word.end()) {
            String key = word.group("key");
            if (key != null && words.put(key, valueOf(key, word)) != null) {
                throw new IllegalArgumentException(host + " has " + key + " twice; keep one"
                        + (key.equals("broker") ? ", or name a second group with broker2" : ""));
            }
        }
        if (end < rest.length()) {
            throw new IllegalArgumentException("a quote is misplaced; write key=value or key=\"two words\"");
        }
    }

    private static String valueOf(String key, Matcher word) {
        String quoted = word.group("quoted");
        String value = quoted == null ? word.group("plain") : quoted.replaceAll("\\\\(.)", "$1");
        if (!KEYS.contains(key) && !SETTING.matcher(key).matches()) {
            throw new IllegalArgumentException((value == null
                            ? "a word has no value, or a value with spaces has no quotes"
                            : key + " is not a key")
                    + "; expected " + String.join(", ", KEYS) + ", SERVICE.KEY or sysctl.KEY");
        }
        if (key.equals(NAME_SERVER) != (value == null)) {
            throw new IllegalArgumentException(key + (value == null ? " needs a value" : " takes no value"));
        }
        if (value != null && value.chars().anyMatch(letter -> Character.isISOControl(letter) || letter == '\uFFFD')) {
            throw new IllegalArgumentException(key + " has a control character, or is not UTF-8");
        }
        if (value != null && quoted == null) {
            checkUnquoted(key, value);
        }
        return value == null ? "yes" : value;
    }

    /** RocketMQ accepts any name, so these slips would create a group. */
    private static void checkUnquoted(String key, String value) {
        if (OTHER_QUOTE.matcher(value).matches()) {
            throw new IllegalArgumentException(key + " has single or curly quotes; write key=\"value\"");
        }
        if (key.matches("broker2?") && value.matches(".*[,;#，；].*")) {
            throw new IllegalArgumentException(
                    key + " takes one group; name a second with broker2, and put a space before a comment");
        }
    }

    Optional<String> find(String key) {
        return Optional.ofNullable(words.get(key)).filter(value -> !value.isEmpty());
    }

    /** The words {@code PREFIX.KEY} by their KEY, which matches in any letter case. An empty value stands for no line. */
    SortedMap<String, String> settings(String prefix) {
        SortedMap<String, String> settings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        new TreeMap<>(words).forEach((key, value) -> {
            if (key.startsWith(prefix + ".")) {
                settings.put(key.substring(prefix.length() + 1), value);
            }
        });
        return settings;
    }

    CallException error(String text) {
        return new CallException(ExitCode.USAGE, "machine " + host + ": " + text);
    }
}
