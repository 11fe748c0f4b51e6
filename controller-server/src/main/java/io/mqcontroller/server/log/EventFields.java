package io.mqcontroller.server.log;

import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Appends the fields of one message to a JSON object that has members already.
 *
 * <p>Reads the template, {@code event=NAME key={} key="text {}"}, not the finished message: a value with blanks or quotes in it
 * can't be taken for a key then, and numbers, truth values and collections keep their types.
 */
final class EventFields {
    /** What {@link EventFieldsEncoder} has written itself when it comes to these fields. */
    private static final Set<String> TAKEN =
            Set.of("timestamp", "level", "threadName", "loggerName", "formattedMessage", "throwable");

    private static final String HOLE = "{}";

    /** What is no text where a message was finished before it was logged: its numbers are no arguments any more. */
    private static final Pattern TYPED = Pattern.compile("true|false|-?(?:0|[1-9][0-9]{0,17})");

    private final StringBuilder json;
    private final String template;
    private final Object[] arguments;
    private int at;
    private int nextArgument;

    EventFields(StringBuilder json, String template, Object[] arguments) {
        this.json = json;
        this.template = template;
        this.arguments = arguments == null ? new Object[0] : arguments;
    }

    void append() {
        int equals = template.indexOf('=');
        while (equals >= 0) {
            appendKey(template.substring(at, equals));
            at = equals + 1;
            appendValue();
            equals = template.indexOf('=', at);
        }
    }

    private void appendKey(String key) {
        json.append(",\"");
        appendEscaped(key);
        json.append(TAKEN.contains(key) ? "_\":" : "\":");
    }

    /** Appends the value that begins here, and goes to where the next key begins. */
    private void appendValue() {
        boolean quoted = template.startsWith("\"", at);
        int start = quoted ? at + 1 : at;
        int end = template.indexOf(quoted ? '"' : ' ', start);
        if (end < 0) {
            end = template.length();
        }
        String value = template.substring(start, end);
        if (value.equals(HOLE) && nextArgument < arguments.length) {
            appendTyped(arguments[nextArgument++]);
        } else if (value.contains(HOLE)) {
            appendText(filled(value));
        } else if (!quoted && TYPED.matcher(value).matches()) {
            json.append(value);
        } else {
            appendText(value);
        }
        at = Math.min(quoted ? end + 2 : end + 1, template.length());
    }

    private String filled(String value) {
        StringBuilder text = new StringBuilder();
        int from = 0;
        for (int hole = value.indexOf(HOLE);
                hole >= 0 && nextArgument < arguments.length;
                hole = value.indexOf(HOLE, from)) {
            text.append(value, from, hole).append(arguments[nextArgument++]);
            from = hole + HOLE.length();
        }
        return text.append(value, from, value.length()).toString();
    }

    private void appendTyped(Object value) {
        if (value == null || value instanceof Boolean || value instanceof Integer || value instanceof Long) {
            json.append(value);
        } else if (value instanceof Collection<?> several) {
            char separator = '[';
            for (Object one : several) {
                json.append(separator);
                appendTyped(one);
                separator = ',';
            }
            json.append(several.isEmpty() ? "[]" : "]");
        } else {
            appendText(value.toString());
        }
    }

    private void appendText(String text) {
        json.append('"');
        appendEscaped(text);
        json.append('"');
    }

    /** Nearly every text is plain: it goes the short way, for each line of the log passes here. */
    private void appendEscaped(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\') {
                JsonStringEncoder.getInstance().quoteAsString(text, json);
                return;
            }
        }
        json.append(text);
    }
}
