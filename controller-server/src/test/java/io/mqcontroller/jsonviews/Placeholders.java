package io.mqcontroller.jsonviews;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates between a name such as {@code $DIR} in fixtures and facts, and the directory or address that it has in this run. */
public final class Placeholders {
    private final Map<String, String> values = new ConcurrentHashMap<>();

    public void define(String name, Object value) {
        values.put(name, value.toString());
    }

    String expand(String text) {
        String expanded = text;
        for (Map.Entry<String, String> value : values.entrySet()) {
            expanded = expanded.replace(value.getKey(), value.getValue());
        }
        return expanded;
    }

    String abbreviate(String text) {
        String abbreviated = text;
        for (Map.Entry<String, String> value : values.entrySet()) {
            // One port can be the beginning of another.
            abbreviated = abbreviated.replaceAll(
                    Pattern.quote(value.getValue()) + "(?!\\d)", Matcher.quoteReplacement(value.getKey()));
        }
        return abbreviated;
    }
}
