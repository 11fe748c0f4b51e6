package io.mqcontroller.server.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/** Writes log lines as a daemon with {@code logFormat=json} does, and reads them as JSON. */
class EventFieldsEncoderTest {
    @Test
    void eachValueIsAFieldOfItsOwnType() throws Exception {
        Map<String, Object> line = logged(
                "event=tried term={} group={} unclean={} brokers={} nobody={} cause=heartbeat",
                7L,
                "C/a",
                true,
                List.of(2, 3),
                null);

        assertEquals("tried", line.get("event"));
        assertEquals(7L, line.get("term"));
        assertEquals("C/a", line.get("group"));
        assertEquals(true, line.get("unclean"));
        assertEquals(List.of(2L, 3L), line.get("brokers"));
        assertTrue(line.containsKey("nobody"));
        assertEquals("heartbeat", line.get("cause"));
    }

    @Test
    void aFinishedMessageHasTypesToo() throws Exception {
        Map<String, Object> line = logged("event=tried term=7 unclean=true leader=n0 cause=\"7\" address=10.0.0.1");

        assertEquals(7L, line.get("term"));
        assertEquals(true, line.get("unclean"));
        assertEquals("n0", line.get("leader"));
        assertEquals("7", line.get("cause"));
        assertEquals("10.0.0.1", line.get("address"));
    }

    @Test
    void textStaysWhole() throws Exception {
        String odd = "a=\"1\" b={} \\ \n\t\u0000\u001b ä 中 \ud83d\ude00";

        Map<String, Object> line =
                logged("event=tried what=\"{}\" then=\"{} of {}, at last\" peer={}:{}", odd, 1, odd, "h", 1);

        assertEquals(odd, line.get("what"));
        assertEquals("1 of " + odd + ", at last", line.get("then"));
        assertEquals("h:1", line.get("peer"));
        assertFalse(line.containsKey("a"));
    }

    @Test
    void fieldsOfTheLineItselfStay() throws Exception {
        Map<String, Object> line = logged("event=tried level={}", "DEBUG", new IllegalStateException("no"));

        assertEquals("WARN", line.get("level"));
        assertEquals("DEBUG", line.get("level_"));
        assertEquals("event=tried level=DEBUG", line.get("formattedMessage"));
        assertEquals("tests", line.get("loggerName"));
        assertTrue(line.containsKey("timestamp") && line.containsKey("threadName") && line.containsKey("throwable"));
    }

    @Test
    void aMessageOfALibraryHasNoFields() throws Exception {
        Map<String, Object> line = logged("Could not do a=b: {}", "c");

        assertEquals("Could not do a=b: c", line.get("formattedMessage"));
        assertFalse(line.containsKey("event"));
    }

    private static Map<String, Object> logged(String template, Object... arguments) throws JoranException, IOException {
        LoggerContext context = new LoggerContext();
        byte[] written;
        try {
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(context);
            configurator.doConfigure(EventFieldsEncoderTest.class.getResource("/logback-json.xml"));
            OutputStreamAppender<ILoggingEvent> output = (OutputStreamAppender<ILoggingEvent>)
                    context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("stdout");
            written = output.getEncoder()
                    .encode(new LoggingEvent("", context.getLogger("tests"), Level.WARN, template, null, arguments));
        } finally {
            context.stop();
        }
        JsonFactory strict = JsonFactory.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
        try (JsonParser line = strict.createParser(ObjectReadContext.empty(), written)) {
            line.nextToken();
            return object(line);
        }
    }

    private static Map<String, Object> object(JsonParser json) {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = json.currentName();
            json.nextToken();
            fields.put(name, value(json));
        }
        return fields;
    }

    private static Object value(JsonParser json) {
        return switch (json.currentToken()) {
            case START_OBJECT -> object(json);
            case START_ARRAY -> {
                List<Object> items = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(json));
                }
                yield items;
            }
            case VALUE_NUMBER_INT -> json.getLongValue();
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            case VALUE_NULL -> null;
            default -> json.getString();
        };
    }
}
