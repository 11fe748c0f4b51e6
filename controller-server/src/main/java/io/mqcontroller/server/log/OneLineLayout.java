package io.mqcontroller.server.log;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import io.mqcontroller.shared.log.Quoted;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.event.KeyValuePair;

/**
 * Writes a log event as one line of text, so that no value can forge a line or a field, whichever class logs it. Control characters
 * are escaped, a value cannot end its quotes, and each line of a stack trace is indented. {@code logback.xml} names this class.
 */
public final class OneLineLayout extends PatternLayout {
    private static final Pattern FIELD = Pattern.compile("\"|\\s[\\w.]+=");

    public OneLineLayout() {
        getInstanceConverterMap().put("msg", Message::new);
        getInstanceConverterMap().put("ex", StackTrace::new);
        setPattern("%d{\"yyyy-MM-dd'T'HH:mm:ss.SSSXXX\"} %-5level [%thread] %logger{0} %msg%n%ex");
    }

    private static final class Message extends ClassicConverter {
        @Override
        public String convert(ILoggingEvent event) {
            return escapeControls(messageOf(event));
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

    /** The event's message, followed by its key-value pairs. */
    static String messageOf(ILoggingEvent event) {
        StringBuilder line = new StringBuilder().append(event.getFormattedMessage());
        for (KeyValuePair pair : pairsOf(event)) {
            String text = String.valueOf(pair.value);
            boolean needsQuotes =
                    !(pair.value instanceof Quoted) && FIELD.matcher(text).find();
            line.append(' ').append(pair.key).append('=').append(needsQuotes ? new Quoted(text) : text);
        }
        return line.toString();
    }

    static List<KeyValuePair> pairsOf(ILoggingEvent event) {
        return Objects.requireNonNullElse(event.getKeyValuePairs(), List.of());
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
