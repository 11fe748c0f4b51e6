package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.SlaveView;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Metrics of slaves with the names and units that guides to RocketMQ's master/slave mode use: milliseconds and messages
 * ({@code metricsApacheNames}). Only on the leader; unknown values have no series.
 */
public final class ApacheHaMetrics {
    private static final Tags SLAVE = Tags.of("role", "slave");

    private final Supplier<ControllerView> view;
    private final MultiGauge timeDiff;
    private final MultiGauge unsyncMessages;
    private final MultiGauge status;

    /** Registers the metrics; they are updated for each scrape. */
    public ApacheHaMetrics(Metrics metrics, Supplier<ControllerView> view) {
        this.view = Objects.requireNonNull(view, "view");
        timeDiff = gauge(
                "rocketmq.ha.time.diff", "Milliseconds since this slave was last caught up with its master.", metrics);
        unsyncMessages = gauge(
                "rocketmq.ha.unsync.messages",
                "Messages that this slave lacks, as counted by its master's agent.",
                metrics);
        status = gauge(
                "rocketmq.broker.status",
                "Always 1. The status label is RUNNING, COPYING, OUT_OF_SYNC, DISCONNECTED or DEAD.",
                metrics);
        metrics.beforeEachPage(this::refresh);
    }

    private static MultiGauge gauge(String name, String help, Metrics metrics) {
        return MultiGauge.builder(name).description(help).register(metrics.registry());
    }

    private void refresh() {
        List<SlaveView> slaves = view.get().agents().everySlave();
        timeDiff.register(
                SlaveMetrics.rows(
                        slaves, slave -> SlaveMetrics.known(slave.lag().ms()), slave -> SLAVE),
                true);
        unsyncMessages.register(
                SlaveMetrics.rows(
                        slaves, slave -> SlaveMetrics.known(slave.lag().messages()), slave -> SLAVE),
                true);
        status.register(
                SlaveMetrics.rows(
                        slaves,
                        slave -> 1,
                        slave -> SLAVE.and("status", slave.state().name())),
                true);
    }
}
