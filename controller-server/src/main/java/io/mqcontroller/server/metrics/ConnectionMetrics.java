package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.mqcontroller.server.port.ConnectionObserver;
import io.mqcontroller.wire.CloseReason;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Metrics of the connections of one protocol: how many are open, and why they are closed. */
abstract class ConnectionMetrics implements ConnectionObserver {
    private final Map<CloseReason, Counter> cuts = new EnumMap<>(CloseReason.class);
    private final AtomicInteger connections = new AtomicInteger();

    /** @param listener label of the number of open connections */
    ConnectionMetrics(Metrics metrics, String listener) {
        for (CloseReason reason : CloseReason.values()) {
            cuts.put(reason, metrics.rejected(reason.name().toLowerCase(Locale.ROOT)));
        }
        metrics.gauge(
                "connections",
                "",
                "Open connections, by listener.",
                connections,
                AtomicInteger::get,
                "listener",
                listener);
    }

    @Override
    public final void onConnectionOpened() {
        connections.incrementAndGet();
    }

    @Override
    public final void onConnectionClosed() {
        connections.decrementAndGet();
    }

    @Override
    public final void onConnectionCut(CloseReason reason) {
        cuts.get(reason).increment();
    }
}
