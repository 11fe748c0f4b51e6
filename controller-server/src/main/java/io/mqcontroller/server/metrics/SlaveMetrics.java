package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.SlaveView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Metrics of the lag of each slave, as the leader knows it. Up to three series for each slave, so only if an operator asks
 * for them ({@code metricsPerBroker}). They go with the slave or the leadership; unknown values have no series.
 */
public final class SlaveMetrics {
    private final Supplier<ControllerView> view;
    private final MultiGauge lagMs;
    private final MultiGauge lagBytes;
    private final MultiGauge connected;

    /** Registers the metrics; they are updated for each scrape. */
    public SlaveMetrics(Metrics metrics, Supplier<ControllerView> view) {
        this.view = Objects.requireNonNull(view, "view");
        lagMs = metrics.multiGauge(
                "slave.lag", "seconds", "Time since this slave was last caught up with its master. Leader only.");
        lagBytes = metrics.multiGauge(
                "slave.lag.bytes", "", "Bytes of the commit log that this slave lacks. Leader only.");
        connected = metrics.multiGauge(
                "slave.connected",
                "",
                "1 if the master's agent reports this slave as connected, otherwise 0. Leader only.");
        metrics.beforeEachPage(this::refresh);
    }

    private void refresh() {
        List<SlaveView> slaves = view.get().agents().everySlave();
        lagMs.register(
                rows(
                        slaves,
                        slave -> slave.lag().ms() < 0 ? Double.NaN : slave.lag().ms() / 1_000.0),
                true);
        lagBytes.register(rows(slaves, slave -> known(slave.lag().bytes())), true);
        connected.register(rows(slaves, SlaveMetrics::connected), true);
    }

    private static double connected(SlaveView slave) {
        return switch (slave.lag().source()) {
            case CONNECTED -> 1;
            case NOT_CONNECTED -> 0;
            case HEARTBEATS -> Double.NaN;
        };
    }

    /** NaN if it is not known. */
    static double known(long value) {
        return value < 0 ? Double.NaN : value;
    }

    private static List<MultiGauge.Row<?>> rows(List<SlaveView> slaves, ToDoubleFunction<SlaveView> value) {
        return rows(slaves, value, slave -> Tags.empty());
    }

    /** One for each slave of which the value is a number. */
    static List<MultiGauge.Row<?>> rows(
            List<SlaveView> slaves, ToDoubleFunction<SlaveView> value, Function<SlaveView, Tags> others) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>(slaves.size());
        for (SlaveView slave : slaves) {
            double number = value.applyAsDouble(slave);
            if (!Double.isNaN(number)) {
                rows.add(MultiGauge.Row.of(labelsOf(slave).and(others.apply(slave)), number));
            }
        }
        return rows;
    }

    private static Tags labelsOf(SlaveView slave) {
        return Tags.of(
                "cluster",
                slave.group().cluster(),
                "broker_name",
                slave.group().brokerName(),
                "broker_id",
                slave.id().toString());
    }
}
