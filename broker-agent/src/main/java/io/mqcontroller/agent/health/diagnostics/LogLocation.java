package io.mqcontroller.agent.health.diagnostics;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Logger;
import org.apache.rocketmq.logging.ch.qos.logback.classic.LoggerContext;
import org.apache.rocketmq.logging.ch.qos.logback.core.FileAppender;
import org.apache.rocketmq.logging.ch.qos.logback.core.sift.SiftingAppenderBase;
import org.apache.rocketmq.logging.ch.qos.logback.core.spi.AppenderAttachable;

/** Asks RocketMQ's Logback to which file a logger writes, because operators often change its configuration. */
final class LogLocation {
    private LogLocation() {}

    static Path of(LoggerContext logs, String logger) throws IOException {
        return Stream.of(logger, Logger.ROOT_LOGGER_NAME)
                .map(logs::getLogger)
                .filter(each -> each.iteratorForAppenders().hasNext())
                .limit(1)
                .flatMap(LogLocation::filesOf)
                .findFirst()
                .orElseThrow(() -> new IOException("the broker logs to no file; in a container, see its output"));
    }

    /** RocketMQ's own configuration has an asynchronous appender around a sifting one around the file's. */
    private static Stream<Path> filesOf(Object part) {
        List<Object> inner = new ArrayList<>();
        switch (part) {
            case FileAppender<?> appender -> {
                return Stream.of(Path.of(appender.getFile()));
            }
            case SiftingAppenderBase<?> sifting ->
                inner.addAll(sifting.getAppenderTracker().allComponents());
            case AppenderAttachable<?> outer -> outer.iteratorForAppenders().forEachRemaining(inner::add);
            default -> {}
        }
        return inner.stream().flatMap(LogLocation::filesOf);
    }
}
