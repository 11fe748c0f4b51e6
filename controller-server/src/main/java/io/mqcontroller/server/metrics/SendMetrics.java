package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.GroupSends;
import io.mqcontroller.proto.controller.SendCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Exports the sends that the agents count. */
@NullMarked
public final class SendMetrics {
    private final Supplier<ControllerView> view;
    private final MultiGauge rates;

    /** Registers the metric; it is updated for each scrape. */
    public SendMetrics(Metrics metrics, Supplier<ControllerView> view) {
        this.view = view;
        rates = metrics.multiGauge(
                "group.send.rate",
                "",
                "Sends per second over the last 10 s, by outcome. Limited to 100 groups, those with failures first. Leader only.");
        metrics.beforeEachPage(this::refresh);
    }

    private void refresh() {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (GroupSends sends : view.get().agents().sends()) {
            Tags group = Tags.of(
                    "cluster",
                    sends.group().cluster(),
                    "broker_name",
                    sends.group().brokerName());
            SendCounts.getDescriptor()
                    .getFields()
                    .forEach(outcome -> rows.add(MultiGauge.Row.of(
                            group.and("outcome", outcome.getName()),
                            (Long) sends.counts().getField(outcome) / GroupSends.SECONDS)));
        }
        rates.register(rows, true);
    }
}
