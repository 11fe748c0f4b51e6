package io.mqcontroller.server.log;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.mqcontroller.shared.log.Quoted;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Writes a log event as one line of JSON, with a typed field for each of its key-value pairs. Logback alone would write them as a list
 * of strings. {@code logback-json.xml} names this class.
 */
@NullMarked
public final class EventFieldsEncoder extends JsonEncoder {
    private static final String EVENT = "event=";
    private static final Set<String> STANDARD_FIELDS =
            Set.of("timestamp", "level", "threadName", "loggerName", "formattedMessage", "throwable");

    @Override
    protected void appendCustomFields(StringBuilder json, ILoggingEvent event) {
        append(json, "formattedMessage", OneLineLayout.messageOf(event));
        String message = event.getMessage();
        if (message != null && message.startsWith(EVENT)) {
            append(json, "event", message.substring(EVENT.length()));
        }
        for (KeyValuePair pair : OneLineLayout.pairsOf(event)) {
            append(json, STANDARD_FIELDS.contains(pair.key) ? pair.key + "_" : pair.key, pair.value);
        }
    }

    private static void append(StringBuilder json, String name, @Nullable Object value) {
        json.append(',').append(toJson(name)).append(':').append(toJson(value));
    }

    /** Uses no object mapper, which would inspect each class when it is first logged. That is often during a failover. */
    private static String toJson(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Quoted quoted -> toJson(quoted.value());
            case Boolean _, Integer _, Long _ -> value.toString();
            case Collection<?> values ->
                values.stream().map(EventFieldsEncoder::toJson).collect(Collectors.joining(",", "[", "]"));
            default -> '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(value.toString())) + '"';
        };
    }
}
