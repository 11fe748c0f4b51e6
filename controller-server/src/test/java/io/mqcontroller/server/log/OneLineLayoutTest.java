package io.mqcontroller.server.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.joran.spi.JoranException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Writes log lines with the daemon's {@code logback.xml}, and checks that no value forges a line or a field. */
class OneLineLayoutTest {
    @Test
    void ordinaryValuesAreWrittenAsTheyAre() throws JoranException {
        assertEquals(
                "event=e group=C/a set=[1, 2] cause=\"it is n0 = 名\" none=null\n",
                logged(
                        null,
                        "event=e group={} set={} cause=\"it is {}\" none={}",
                        "C/a",
                        List.of(1, 2),
                        "n0 = 名",
                        null));
    }

    @Test
    void aValueEndsNeitherItsLineNorItsQuotes() throws JoranException {
        assertEquals(
                "by=\"x\\\\\\\" kind=A\\nB\\u000d\\u001b\\u2028\" group=\"a by=admin\"\n",
                logged(null, "by=\"{}\" group={}", "x\\\" kind=A\nB\r\u001b\u2028", "a by=admin"));
        assertEquals("finished\\nline\n", logged(null, "finished\nline"));
    }

    @Test
    void everyLineOfAStackTraceIsIndented() throws JoranException {
        String text = logged(new IllegalStateException("x\n2026-01-01 forged\rtoo"), "event=e");
        assertTrue(text.contains("forged"), text);
        assertEquals(
                List.of("event=e"),
                text.lines().filter(line -> !line.startsWith("\t")).toList());
    }

    private static String logged(Throwable thrown, String template, Object... arguments) throws JoranException {
        LoggerContext context = new LoggerContext();
        try {
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(context);
            configurator.doConfigure(OneLineLayoutTest.class.getResource("/logback.xml"));
            var output = (OutputStreamAppender<ILoggingEvent>)
                    context.getLogger("ROOT").getAppender("stdout");
            String text = ((LayoutWrappingEncoder<ILoggingEvent>) output.getEncoder())
                    .getLayout()
                    .doLayout(
                            new LoggingEvent("", context.getLogger("tests"), Level.WARN, template, thrown, arguments));
            return text.substring(text.indexOf(" tests ") + " tests ".length());
        } finally {
            context.stop();
        }
    }
}
