package io.mqcontroller.shared.broker;

import io.mqcontroller.shared.config.ValueType;
import io.mqcontroller.shared.net.NameServerList;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Reads {@code key-classes.txt}, which gives each key of a broker its class, and each central key the type of its values. */
@NullMarked
final class KeyTable {
    private static final Map<String, Entry> BY_KEY = load();

    /** @param type returns a value as the broker spells it; empty if the key cannot be a central setting */
    record Entry(KeyClass keyClass, Optional<ValueType<String>> type) {}

    private KeyTable() {}

    static Optional<Entry> find(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }

    static Set<String> keys() {
        return BY_KEY.keySet();
    }

    private static Map<String, Entry> load() {
        try (InputStream in = Objects.requireNonNull(KeyTable.class.getResourceAsStream("key-classes.txt"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.US_ASCII).replaceAll("(?m)^#.*", "");
            Map<String, Entry> entries = new TreeMap<>();
            for (String section : text.strip().substring(1).split("\\[", -1)) {
                int end = section.indexOf(']');
                String[] heading = section.substring(0, end).split(" ", 2);
                Entry entry = new Entry(
                        KeyClass.valueOf(heading[0]),
                        heading.length == 1 ? Optional.empty() : Optional.of(typeOf(heading[1])));
                for (String key : section.substring(end + 1).strip().split("\\s+", -1)) {
                    if (entries.put(key, entry) != null) {
                        throw new IllegalStateException(key + " has two classes");
                    }
                }
            }
            return Collections.unmodifiableMap(entries);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Numbers are not negative unless a range says so, because RocketMQ checks none: a negative retention deletes every file. */
    private static ValueType<String> typeOf(String name) {
        return switch (name) {
            case "flag" -> ValueType.flag().map(String::valueOf);
            case "count" -> number(1, Integer.MAX_VALUE);
            case "int" -> number(0, Integer.MAX_VALUE);
            case "long" -> number(0, Long.MAX_VALUE);
            case "decimal" -> ValueType.text("a number such as 0.8", "\\d{1,15}(\\.\\d{1,15})?");
            case "text" -> ValueType.any();
            case "hours" ->
                ValueType.text("hours of the day, separated by semicolons, as in 04;16", list("[01]?\\d|2[0-3]", ";"));
            case "delays" ->
                ValueType.text("delays, separated by spaces, as in 5s 10m 2h 1d", list("\\d{1,9}[smhd]", " "));
            case "timeouts" ->
                ValueType.text("timeouts such as 15000;orders:3000", list("([%|\\w-]+ *: *)?\\d{4,6}", " *; *"));
            case "nameServers" -> new ValueType<>("host:port, separated by semicolons", KeyTable::nameServers);
            case String range
            when range.contains("..") -> {
                String[] ends = range.split("\\.\\.", 2);
                yield number(Long.parseLong(ends[0]), Long.parseLong(ends[1]));
            }
            case String choices when choices.contains("|") -> oneOf(List.of(choices.split("\\|", -1)));
            default -> throw new IllegalStateException("unknown type " + name);
        };
    }

    private static ValueType<String> number(long min, long max) {
        return ValueType.number(min, max, "").map(String::valueOf);
    }

    private static String list(String element, String separator) {
        return "(" + element + ")(" + separator + "(" + element + "))*";
    }

    private static ValueType<String> oneOf(List<String> choices) {
        String range = String.join(", ", choices.subList(0, choices.size() - 1)) + " or " + choices.getLast();
        return new ValueType<>(
                range,
                text -> choices.stream()
                        .filter(text::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("must be " + range)));
    }

    private static String nameServers(String text) {
        NameServerList.error(text).ifPresent(error -> {
            throw new IllegalArgumentException(error);
        });
        return String.join(";", NameServerList.parse(text));
    }
}
