package io.mqcontroller.agent.config;

import io.mqcontroller.agent.compat.TlsContexts;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.jspecify.annotations.NullMarked;

/** Applies renewed TLS files to the running broker, and knows when the certificates in use expire. */
@NullMarked
public final class CertificateRenewal {
    private volatile Supplier<Optional<Instant>> expiry = Optional::empty;

    /** Needs RocketMQ's ports to exist. */
    public void start(BrokerController broker) {
        if (!TlsSystemConfig.tlsTestModeEnable) {
            BrokerConfig names = broker.getBrokerConfig();
            expiry = TlsFiles.follow(names.getBrokerClusterName(), names.getBrokerName(), () -> {
                TlsContexts.reload(broker);
                Optional<Instant> end = TlsFiles.expiry();
                new BrokerLog()
                        .info("event=tls_files_taken expires="
                                + end.map(Instant::toString).orElse("never"));
                return end;
            });
        }
    }

    public Optional<Instant> expiry() {
        return expiry.get();
    }
}
