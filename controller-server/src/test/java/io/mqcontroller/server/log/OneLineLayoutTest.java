package io.mqcontroller.server.log;

import static io.mqcontroller.shared.log.Quoted.quoted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.core.joran.spi.JoranException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.slf4j.spi.LoggingEventBuilder;

/** Writes log lines with the daemon's {@code logback.xml}, and checks that no value forges a line or a field. */
class OneLineLayoutTest {
    @Test
    void ordinaryValuesAreWrittenAsTheyAre() throws JoranException {
        assertEquals(
                "event=e group=C/a set=[1, 2] cause=\"it is n0 = 名\" none=null\n",
                logged(event -> event.addKeyValue("group", "C/a")
                        .addKeyValue("set", List.of(1, 2))
                        .addKeyValue("cause", quoted("it is n0 = 名"))
                        .addKeyValue("none", (Object) null)
                        .log("event=e")));
    }

    @Test
    void aValueEndsNeitherItsLineNorItsQuotes() throws JoranException {
        assertEquals(
                "event=e by=\"x\\\\\\\" kind=A\\nB\\u000d\\u001b\\u2028\" group=\"a by=admin\"\n",
                logged(event -> event.addKeyValue("by", quoted("x\\\" kind=A\nB\r\u001b\u2028"))
                        .addKeyValue("group", "a by=admin")
                        .log("event=e")));
        assertEquals("finished\\nline\n", logged(event -> event.log("finished{}", "\nline")));
    }

    @Test
    void everyLineOfAStackTraceIsIndented() throws JoranException {
        String text = logged(event -> event.setCause(new IllegalStateException("x\n2026-01-01 forged\rtoo"))
                .log("event=e"));
        assertTrue(text.contains("forged"), text);
        assertEquals(
                List.of("event=e"),
                text.lines().filter(line -> !line.startsWith("\t")).toList());
    }

    private static String logged(Consumer<LoggingEventBuilder> warning) throws JoranException {
        String text = DaemonLog.written("/logback.xml", warning);
        return text.substring(text.indexOf(" tests ") + " tests ".length());
    }
}
