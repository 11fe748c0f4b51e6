package io.mqcontroller.server.log;

import static io.mqcontroller.shared.log.Quoted.quoted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.core.joran.spi.JoranException;
import io.mqcontroller.controller.state.BrokerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.spi.LoggingEventBuilder;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes log lines as a daemon with {@code logFormat=json} does, and reads them as JSON. */
class EventFieldsEncoderTest {
    @Test
    void eachValueIsAFieldOfItsOwnType() throws Exception {
        Map<String, Object> line = logged(event -> event.addKeyValue("term", 7L)
                .addKeyValue("group", "C/a")
                .addKeyValue("unclean", true)
                .addKeyValue("brokers", List.of(2, 3))
                .addKeyValue("nobody", (Object) null)
                .addKeyValue("cause", "heartbeat")
                .log("event=tried"));

        assertEquals("tried", line.get("event"));
        assertEquals(7L, line.get("term"));
        assertEquals("C/a", line.get("group"));
        assertEquals(true, line.get("unclean"));
        assertEquals(List.of(2L, 3L), line.get("brokers"));
        assertTrue(line.containsKey("nobody"));
        assertEquals("heartbeat", line.get("cause"));
    }

    @Test
    void quotesDoNotChangeAType() throws Exception {
        Map<String, Object> line = logged(event -> event.addKeyValue("names", quoted(List.of("a")))
                .addKeyValue("cause", quoted("7"))
                .addKeyValue("master", new BrokerId(2))
                .log("event=tried"));

        assertEquals(List.of("a"), line.get("names"));
        assertEquals("7", line.get("cause"));
        assertEquals("2", line.get("master"));
    }

    @Test
    void textStaysWhole() throws Exception {
        String odd = "a=\"1\" b={} \\ \n\t\u0000\u001b ä 中 \ud83d\ude00";

        Map<String, Object> line = logged(event ->
                event.addKeyValue("what", quoted(odd)).addKeyValue("then", odd).log("event=tried"));

        assertEquals(odd, line.get("what"));
        assertEquals(odd, line.get("then"));
        assertFalse(line.containsKey("a"));
    }

    @Test
    void fieldsOfTheLineItselfStay() throws Exception {
        Map<String, Object> line = logged(event -> event.addKeyValue("level", "DEBUG")
                .setCause(new IllegalStateException("no"))
                .log("event=tried"));

        assertEquals("WARN", line.get("level"));
        assertEquals("DEBUG", line.get("level_"));
        assertEquals("event=tried level=DEBUG", line.get("formattedMessage"));
        assertEquals("tests", line.get("loggerName"));
        assertTrue(line.containsKey("timestamp") && line.containsKey("threadName") && line.containsKey("throwable"));
    }

    @Test
    void aMessageOfALibraryHasNoFields() throws Exception {
        Map<String, Object> line = logged(event -> event.log("Could not do a=b: {}", "c"));

        assertEquals("Could not do a=b: c", line.get("formattedMessage"));
        assertFalse(line.containsKey("event"));
    }

    /** A value in a message would become part of the event's name. */
    @Test
    void everyEventHasItsValuesInKeyValuePairs() throws IOException {
        Pattern valueInMessage = Pattern.compile("\"event=[^\"]*[ {].*");
        for (String sources : List.of("src/main/java", "../raft/src/main/java")) {
            try (Stream<Path> files = Files.walk(Path.of(sources))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    Matcher found = valueInMessage.matcher(Files.readString(file));
                    assertFalse(found.find(), () -> file + " must use addKeyValue for " + found.group());
                }
            }
        }
    }

    private static Map<String, Object> logged(Consumer<LoggingEventBuilder> warning) throws JoranException {
        String written = DaemonLog.written("/logback-json.xml", warning);
        return JsonMapper.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.USE_LONG_FOR_INTS)
                .build()
                .readValue(written, new TypeReference<>() {});
    }
}
