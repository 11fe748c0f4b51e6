package io.mqcontroller.agent.jobs.logging;

import io.mqcontroller.shared.config.Secrets;
import java.util.List;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Level;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Logger;
import org.apache.rocketmq.logging.ch.qos.logback.classic.LoggerContext;
import org.apache.rocketmq.logging.ch.qos.logback.classic.spi.LoggerContextListener;
import org.apache.rocketmq.logging.ch.qos.logback.classic.turbo.TurboFilter;
import org.apache.rocketmq.logging.ch.qos.logback.core.spi.FilterReply;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.logging.org.slf4j.Marker;
import org.apache.rocketmq.logging.org.slf4j.helpers.MessageFormatter;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Removes the secrets from the messages in which RocketMQ logs its configuration, whatever the configuration of its logs is. */
@NullMarked
public final class SecretFilter extends TurboFilter implements LoggerContextListener {
    /**
     * How those messages begin: the TLS settings up to RocketMQ 5.3.2, a request for a change, a changed value, and the configuration of
     * a proxy. Every log call passes this filter, so it formats and searches no other message.
     */
    private static final List<String> FORMATS =
            List.of("{} = {}", "updateBrokerConfig, new config: ", "Replace, key: ", "Current configuration: ");

    private SecretFilter() {}

    /** Must precede the first use of TLS. */
    public static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logs) {
            addTo(logs);
        }
    }

    static void addTo(LoggerContext logs) {
        SecretFilter filter = new SecretFilter();
        logs.addTurboFilter(filter);
        logs.addListener(filter);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        if (format == null || !Level.INFO.equals(level) || FORMATS.stream().noneMatch(format::startsWith)) {
            return FilterReply.NEUTRAL;
        }
        logger.info("{}", Secrets.shownText(MessageFormatter.basicArrayFormat(format, arguments)));
        return FilterReply.DENY;
    }

    @Override
    public boolean isResetResistant() {
        return true;
    }

    /** Logback drops all filters when its file changes. */
    @Override
    public void onReset(LoggerContext logs) {
        logs.addTurboFilter(this);
    }

    @Override
    public void onStart(LoggerContext logs) {}

    @Override
    public void onStop(LoggerContext logs) {}

    @Override
    public void onLevelChange(Logger logger, Level level) {}
}
