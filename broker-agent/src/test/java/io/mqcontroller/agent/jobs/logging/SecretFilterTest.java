package io.mqcontroller.agent.jobs.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Logger;
import org.apache.rocketmq.logging.ch.qos.logback.classic.LoggerContext;
import org.apache.rocketmq.logging.ch.qos.logback.classic.spi.ILoggingEvent;
import org.apache.rocketmq.logging.ch.qos.logback.core.read.ListAppender;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class SecretFilterTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rocketMqLogsItsConfigurationWithoutSecrets(boolean reconfigured) {
        LoggerContext logs = new LoggerContext();
        SecretFilter.addTo(logs);
        if (reconfigured) {
            logs.reset();
        }
        ListAppender<ILoggingEvent> written = new ListAppender<>();
        written.start();
        Logger log = logs.getLogger("RocketmqBroker");
        log.addAppender(written);

        log.info("{} = {}", "tls.server.keyPassword", "hunter2");
        log.info("{} = {}", "tls.server.certPath", "/etc/cert.pem");
        log.info("updateBrokerConfig, new config: [{}] client: {} ", Map.of("initAuthenticationUser", "hunter2"), "a");
        log.info("Replace, key: {}, value: {} -> {}", "metricsGrpcExporterHeader", "hunter2", "hunter3");
        log.info("Current configuration: {\n\"tlsKeyPassword\":\"hunter2\",\n\"grpcServerPort\":8081\n}");
        log.info("the credentials of {} are rejected", "inner");

        assertEquals(
                List.of(
                        "tls.server.keyPassword (not shown)",
                        "tls.server.certPath = /etc/cert.pem",
                        "updateBrokerConfig, new config: [{initAuthenticationUser (not shown)",
                        "Replace, key: metricsGrpcExporterHeader (not shown)",
                        "Current configuration: {\n\"tlsKeyPassword (not shown)\n\"grpcServerPort\":8081\n}",
                        "the credentials of inner are rejected"),
                written.list.stream().map(ILoggingEvent::getFormattedMessage).toList());
    }
}
