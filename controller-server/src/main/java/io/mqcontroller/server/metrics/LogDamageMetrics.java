package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.LogView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Metrics of replicas whose logs are damaged, or differed from the master's within the last hour. Only these have series.
 * Differences that an agent has repaired at once are shown nowhere else.
 */
public final class LogDamageMetrics {
    private final Supplier<ControllerView> view;
    private final MultiGauge differences;
    private final MultiGauge damaged;

    /** Registers the metrics; they are updated for each scrape. */
    public LogDamageMetrics(Metrics metrics, Supplier<ControllerView> view) {
        this.view = Objects.requireNonNull(view, "view");
        differences = metrics.multiGauge(
                "log.differences",
                "",
                "Ranges in which this replica's commit log differed from its master's. Removed an hour after the last one.");
        damaged = metrics.multiGauge(
                "log.damaged", "", "1 while this replica's commit log is corrupt, 0 after it is repaired.");
        metrics.beforeEachPage(this::refresh);
    }

    private void refresh() {
        List<MultiGauge.Row<?>> found = new ArrayList<>();
        List<MultiGauge.Row<?>> now = new ArrayList<>();
        for (LogView log : view.get().agents().alarmingLogs()) {
            Tags tags = Tags.of(
                    "cluster",
                    log.group().cluster(),
                    "broker_name",
                    log.group().brokerName(),
                    "broker_id",
                    log.id().toString());
            found.add(MultiGauge.Row.of(tags, log.differences()));
            now.add(MultiGauge.Row.of(tags, log.damaged() ? 1 : 0));
        }
        differences.register(found, true);
        damaged.register(now, true);
    }
}
