package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.mqcontroller.server.port.RpcObserver;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Metrics of new connections at the controller's port: accepted by protocol, rejected by reason. */
public final class RpcMetrics implements RpcObserver {
    private final Map<Protocol, Counter> accepted = new EnumMap<>(Protocol.class);
    private final Map<Turned, Counter> turnedAway = new EnumMap<>(Turned.class);

    public RpcMetrics(Metrics metrics) {
        for (Protocol protocol : Protocol.values()) {
            accepted.put(
                    protocol,
                    metrics.counter(
                            "connections.accepted", "Accepted connections, by protocol.", "protocol", label(protocol)));
        }
        for (Turned reason : Turned.values()) {
            turnedAway.put(reason, metrics.rejected(label(reason)));
        }
    }

    @Override
    public void onAccepted(Protocol protocol) {
        accepted.get(protocol).increment();
    }

    @Override
    public void onTurnedAway(Turned reason, String detail) {
        turnedAway.get(reason).increment();
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
