package io.mqcontroller.mqctl.report;

import java.io.IOException;
import java.io.Writer;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of a report as YAML in block style. It quotes every string, so that no reader takes one for a boolean, a number or a
 * time. A general emitter analyzes each scalar to choose its style, which makes a list of 10,000 groups three times as slow.
 */
@NullMarked
final class YamlOutput {
    /** A word, except those that YAML 1.1 reads as a boolean or as null. */
    private static final Pattern PLAIN_NAME =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z][\\w.-]*");

    /** YAML limits a name without the indicator "?" to 1,024 characters. */
    private static final int MAX_IMPLICIT_NAME = 1_000;

    private YamlOutput() {}

    /** @param indent of all lines but the first, which the caller has begun */
    static void write(Writer out, @Nullable Object value, String indent) throws IOException {
        String before = "";
        String deeper = isBlock(value) ? indent + "  " : indent;
        switch (value) {
            case Map<?, ?> fields
            when !fields.isEmpty() -> {
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    out.append(before).append(name(field.getKey().toString(), indent));
                    out.append(isBlock(field.getValue()) ? ":\n" + deeper : ": ");
                    write(out, field.getValue(), deeper);
                    before = indent;
                }
            }
            case Collection<?> elements
            when !elements.isEmpty() -> {
                for (Object element : elements) {
                    write(out.append(before).append("- "), element, deeper);
                    before = indent;
                }
            }
            case Map<?, ?> _ -> out.append("{}\n");
            case Collection<?> _ -> out.append("[]\n");
            case null -> out.append("null\n");
            case Boolean _, Number _ -> out.append(value.toString()).append('\n');
            default -> out.append(quoted(value.toString())).append('\n');
        }
    }

    private static boolean isBlock(@Nullable Object value) {
        return (value instanceof Map<?, ?> fields && !fields.isEmpty())
                || (value instanceof Collection<?> elements && !elements.isEmpty());
    }

    private static String name(String name, String indent) {
        String written = PLAIN_NAME.matcher(name).matches() ? name : quoted(name);
        return written.length() > MAX_IMPLICIT_NAME ? "? " + written + "\n" + indent : written;
    }

    /** Escapes what YAML forbids in a stream, and what ends a line in YAML 1.1. */
    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            switch (c) {
                case '"', '\\' -> quoted.append('\\').appendCodePoint(c);
                case '\n' -> quoted.append("\\n");
                default ->
                    quoted.append(
                            isPrintable(c)
                                    ? Character.toString(c)
                                    : "\\u" + HexFormat.of().toHexDigits((char) c));
            }
        });
        return quoted.append('"').toString();
    }

    private static boolean isPrintable(int c) {
        return switch (c) {
            case 0x2028, 0x2029, 0xfeff, 0xfffe, 0xffff -> false;
            default -> !Character.isISOControl(c) && Character.getType(c) != Character.SURROGATE;
        };
    }
}
