package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.AgentsView;
import io.mqcontroller.controller.api.ControllerView;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Reports the brokers' certificate that expires first. One series is enough for an alert, however many groups there are. */
@NullMarked
public final class BrokerCertificateMetrics {
    private BrokerCertificateMetrics() {}

    public static void register(Metrics metrics, Supplier<ControllerView> view) {
        MultiGauge expiry = metrics.multiGauge(
                "broker.certificate.expiry",
                "seconds",
                "Time until the first TLS certificate of a broker with the agent expires. Leader only.");
        metrics.beforeEachPage(() -> expiry.register(
                view.get().agents().firstToExpire().stream()
                        .<MultiGauge.Row<?>>map(BrokerCertificateMetrics::row)
                        .toList(),
                true));
    }

    private static MultiGauge.Row<?> row(AgentsView.Certificate first) {
        Tags tags = Tags.of("cluster", first.group().cluster())
                .and("broker_name", first.group().brokerName())
                .and("broker_id", first.id().toString());
        return MultiGauge.Row.of(tags, (first.expiryMs() - System.currentTimeMillis()) / 1_000.0);
    }
}
