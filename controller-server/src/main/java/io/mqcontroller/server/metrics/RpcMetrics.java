package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.mqcontroller.server.port.RpcObserver;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Counts the connections that the controller's port rejects, by reason. */
public final class RpcMetrics implements RpcObserver {
    private final Map<Turned, Counter> turnedAway = new EnumMap<>(Turned.class);

    public RpcMetrics(Metrics metrics) {
        for (Turned reason : Turned.values()) {
            turnedAway.put(reason, metrics.rejected(reason.name().toLowerCase(Locale.ROOT)));
        }
    }

    @Override
    public void onTurnedAway(Turned reason, String detail) {
        turnedAway.get(reason).increment();
    }
}
