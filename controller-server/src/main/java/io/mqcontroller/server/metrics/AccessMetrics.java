package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.mqcontroller.server.access.AccessObserver;
import io.mqcontroller.server.access.Right;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Metrics of requests without a right to them: refused, or served since that is not demanded. */
public final class AccessMetrics implements AccessObserver {
    private final Map<Right, Counter> refused = new EnumMap<>(Right.class);
    private final Map<Right, Counter> served = new EnumMap<>(Right.class);

    private final Metrics metrics;

    public AccessMetrics(Metrics metrics) {
        this.metrics = metrics;
        for (Right right : Right.values()) {
            if (right != Right.NONE) {
                refused.put(right, counter(metrics, right, "refused"));
                served.put(right, counter(metrics, right, "served"));
            }
        }
    }

    private static Counter counter(Metrics metrics, Right right, String result) {
        return metrics.counter(
                "requests.unauthorized",
                "Requests without the required permission, by permission and by whether they were rejected or served.",
                "right",
                right.name().toLowerCase(Locale.ROOT),
                "result",
                result);
    }

    /**
     * Adds what is known of the protection as a whole.
     *
     * @param open whether strangers are served without a right
     * @param certificateValidUntil empty: the controller has made its certificate itself
     */
    public void watch(BooleanSupplier open, Supplier<Optional<Instant>> certificateValidUntil) {
        metrics.gauge(
                "open.to.everybody",
                "",
                "1 if authenticationEnabled is false or in its grace period, otherwise 0.",
                open,
                supplier -> supplier.getAsBoolean() ? 1 : 0);
        metrics.gauge(
                "certificate.expiry",
                "seconds",
                "Time until this controller's TLS certificate expires; NaN for a certificate that it generated.",
                certificateValidUntil,
                until -> until.get()
                        .map(end -> Duration.between(Instant.now(), end).toMillis() / 1_000.0)
                        .orElse(Double.NaN));
    }

    @Override
    public void onLackingRight(Right right, boolean wasRefused) {
        (wasRefused ? refused : served).get(right).increment();
    }
}
