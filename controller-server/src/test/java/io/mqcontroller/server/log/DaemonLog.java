package io.mqcontroller.server.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs a warning under one of the daemon's Logback configurations, and returns what is written. */
final class DaemonLog {
    private DaemonLog() {}

    static String written(String configuration, Consumer<LoggingEventBuilder> warning) throws JoranException {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        try {
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(context);
            configurator.doConfigure(DaemonLog.class.getResource(configuration));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            var appender = (OutputStreamAppender<ILoggingEvent>)
                    context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("stdout");
            appender.setOutputStream(out);
            warning.accept(context.getLogger("tests").atWarn());
            return out.toString(StandardCharsets.UTF_8);
        } finally {
            context.stop();
        }
    }
}
