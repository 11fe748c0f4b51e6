package io.mqcontroller.shared.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Parses the text of a configuration value.
 *
 * @param range in words, for tables and messages
 */
public record ValueType<T>(String range, Function<String, T> parser) {

    /** @throws IllegalArgumentException whose message says what would be right, fit to stand behind "key=text: " */
    public T parse(String text) {
        return parser.apply(text);
    }

    /** Gives the value in the unit or form that the code needs. */
    public <R> ValueType<R> map(Function<T, R> conversion) {
        return new ValueType<>(range, parser.andThen(conversion));
    }

    /** A time that is configured in seconds, and read in milliseconds. */
    public static ValueType<Long> secondsAsMs(long min, long max) {
        return number(min, max, "s").map(seconds -> seconds * 1_000);
    }

    /** {@code true} or {@code false} in letters of any case, and nothing that only looks like it. */
    public static ValueType<Boolean> flag() {
        return new ValueType<>("true or false", text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> Boolean.TRUE;
            case "false" -> Boolean.FALSE;
            default -> throw new IllegalArgumentException("must be true or false");
        });
    }

    /** A whole number, both ends included. */
    public static ValueType<Long> number(long min, long max, String unit) {
        String range = min + " to " + max + (unit.isEmpty() ? "" : " " + unit);
        return new ValueType<>(range, text -> {
            try {
                long value = Long.parseLong(text);
                if (value >= min && value <= max) {
                    return value;
                }
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("must be a whole number from " + range, e);
            }
            throw new IllegalArgumentException("must be from " + range);
        });
    }

    /** Text that matches a regular expression. */
    public static ValueType<String> text(String range, String regex) {
        Pattern pattern = Pattern.compile(regex);
        return new ValueType<>(range, text -> {
            if (!pattern.matcher(text).matches()) {
                throw new IllegalArgumentException("must be " + range);
            }
            return text;
        });
    }

    /** @param range whether of a file or of a folder */
    public static ValueType<Path> path(String range) {
        return new ValueType<>(range, text -> {
            try {
                return Path.of(text).toAbsolutePath().normalize();
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException("must be a path: " + e.getReason(), e);
            }
        });
    }

    /** Names, separated by semicolons; may be empty. */
    public static ValueType<List<String>> names() {
        return new ValueType<>("key names, separated by semicolons", text -> {
            List<String> names = new ArrayList<>();
            for (String name : text.split(";")) {
                if (!name.isBlank()) {
                    names.add(name.strip());
                }
            }
            return List.copyOf(names);
        });
    }

    /** Any text. */
    public static ValueType<String> any() {
        return new ValueType<>("any text", text -> text);
    }

    /** One of the values of an enum, in letters of any case. */
    public static <E extends Enum<E>> ValueType<E> oneOf(Class<E> type) {
        List<String> names = Arrays.stream(type.getEnumConstants())
                .map(value -> value.name().toLowerCase(Locale.ROOT))
                .toList();
        String last = names.get(names.size() - 1);
        String range = String.join(", ", names.subList(0, names.size() - 1)) + " or " + last;
        return new ValueType<>(range, text -> {
            if (!names.contains(text.toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException("must be " + range);
            }
            return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
        });
    }

    /** Words, separated by commas. */
    public static ValueType<List<String>> words() {
        return new ValueType<>(
                "words, separated by commas",
                text -> Arrays.stream(text.split("[,;\\s]+"))
                        .filter(word -> !word.isEmpty())
                        .toList());
    }
}
