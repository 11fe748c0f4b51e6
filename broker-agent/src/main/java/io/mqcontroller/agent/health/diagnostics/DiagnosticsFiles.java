package io.mqcontroller.agent.health.diagnostics;

import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.config.ShareableSettings;
import io.mqcontroller.agent.health.diagnostics.DiagnosticsService.Source;
import io.mqcontroller.shared.files.PrivateFiles;
import io.mqcontroller.shared.log.ProcessReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.rocketmq.logging.ch.qos.logback.classic.LoggerContext;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;

/** Lists the files that a broker gives to a support bundle. A request cannot name any other. */
public final class DiagnosticsFiles {
    private DiagnosticsFiles() {}

    public static DiagnosticsService serviceFor(BrokerSettings settings) {
        ShareableSettings shareable = new ShareableSettings(settings);
        Path companionLog = PrivateFiles.rocketMqLogs().resolve("companion.log");
        return new DiagnosticsService(
                List.of(
                        new Source("versions.txt", false, out -> out.accept(versions())),
                        new Source("config.txt", false, out -> out.accept(shareable.text())),
                        new Source("threads.txt", true, ProcessReport::writeThreads),
                        entriesOf("RocketmqBroker", "broker.log"),
                        entriesOf("RocketmqStore", "store.log"),
                        new Source("companion.log", true, out -> out.accept(LogFileTail.read(companionLog)))),
                shareable::secrets,
                settings::checksClients);
    }

    private static Source entriesOf(String logger, String name) {
        return new Source(name, true, out -> {
            if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext logs)) {
                throw new IOException("the broker does not log with RocketMQ's Logback");
            }
            out.accept(LogFileTail.selectEntries(LogFileTail.read(LogLocation.of(logs, logger))));
        });
    }

    private static String versions() {
        return "agent " + DiagnosticsFiles.class.getPackage().getImplementationVersion() + "\nRocketMQ "
                + RocketMqRelease.running() + "\n" + ProcessReport.platform();
    }
}
