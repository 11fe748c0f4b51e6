package io.mqcontroller.server.log;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.helpers.MessageFormatter;

/**
 * Writes a log event as one line of text, so that no value can forge a line or a field, whichever class logs it. Control characters
 * are escaped, a value cannot end its quotes, and each line of a stack trace is indented. {@code logback.xml} names this class.
 */
public final class OneLineLayout extends PatternLayout {
    private static final String HOLE = "{}";
    private static final Pattern FIELD = Pattern.compile("\"|\\s[\\w.]+=");

    public OneLineLayout() {
        getInstanceConverterMap().put("msg", Message::new);
        getInstanceConverterMap().put("ex", StackTrace::new);
        setPattern("%d{\"yyyy-MM-dd'T'HH:mm:ss.SSSXXX\"} %-5level [%thread] %logger{0} %msg%n%ex");
    }

    private static final class Message extends ClassicConverter {
        @Override
        public String convert(ILoggingEvent event) {
            Object[] arguments = event.getArgumentArray();
            return escapeControls(
                    arguments == null || event.getMessage() == null
                            ? String.valueOf(event.getFormattedMessage())
                            : filled(event.getMessage(), arguments));
        }
    }

    private static final class StackTrace extends ThrowableProxyConverter {
        @Override
        protected String throwableProxyToString(IThrowableProxy thrown) {
            return super.throwableProxyToString(thrown)
                    .lines()
                    .map(line -> "\t" + escapeControls(line) + System.lineSeparator())
                    .collect(Collectors.joining());
        }
    }

    private static String filled(String template, Object[] arguments) {
        StringBuilder line = new StringBuilder();
        boolean inQuotes = false;
        int next = 0;
        int from = 0;
        for (int at = template.indexOf(HOLE); at >= 0 && next < arguments.length; at = template.indexOf(HOLE, from)) {
            String literal = template.substring(from, at);
            inQuotes ^= literal.chars().filter(letter -> letter == '"').count() % 2 == 1;
            line.append(literal);
            String value = MessageFormatter.basicArrayFormat(HOLE, new Object[] {arguments[next++]});
            boolean needsQuotes = !inQuotes
                    && template.startsWith("=", at - 1)
                    && FIELD.matcher(value).find();
            String text = inQuotes || needsQuotes ? value.replace("\\", "\\\\").replace("\"", "\\\"") : value;
            line.append(needsQuotes ? '"' + text + '"' : text);
            from = at + HOLE.length();
        }
        return line.append(template, from, template.length()).toString();
    }

    private static String escapeControls(String text) {
        StringBuilder line = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (letter == '\n') {
                line.append("\\n");
            } else if (breaksOrHides(letter)) {
                line.append(String.format("\\u%04x", (int) letter));
            } else {
                line.append(letter);
            }
        }
        return line.toString();
    }

    private static boolean breaksOrHides(char letter) {
        int type = Character.getType(letter);
        return (type == Character.CONTROL && letter != '\t')
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }
}
