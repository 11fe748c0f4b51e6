package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.GroupDeliveries;
import io.mqcontroller.controller.api.GroupSends;
import io.mqcontroller.proto.controller.PullCounts;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Exports what the agents measure of their deliveries. */
@NullMarked
final class DeliveryMetrics {
    private static final String SCOPE = " Limited to 100 groups, those with problems first. Leader only.";

    private final Metrics metrics;
    private final Supplier<ControllerView> view;

    private DeliveryMetrics(Metrics metrics, Supplier<ControllerView> view) {
        this.metrics = metrics;
        this.view = view;
    }

    /** Registers the metrics; they are updated for each scrape. */
    static void register(Metrics metrics, Supplier<ControllerView> view) {
        DeliveryMetrics all = new DeliveryMetrics(metrics, view);
        all.add(
                "group.overdue",
                "seconds",
                "For how long the master's oldest due message has been waiting, by kind.",
                (group, tags) -> GroupDeliveries.byKind(group.overdue()).entrySet().stream()
                        .map(age -> MultiGauge.Row.of(tags.and("kind", age.getKey()), age.getValue() / 1_000.0)));
        all.add(
                "group.pull.rate",
                "",
                "Pulls and pops per second over the last 10 s, by outcome.",
                (group, tags) -> PullCounts.getDescriptor().getFields().stream()
                        .map(outcome -> MultiGauge.Row.of(
                                tags.and("outcome", outcome.getName()),
                                (Long) group.pulls().getField(outcome) / GroupSends.SECONDS)));
        all.addIfPositive(
                "group.dropped.messages",
                "",
                "Pending or unconsumed messages that brokers have given up. The series ends an hour after the last one.",
                GroupDeliveries::dropped);
        all.addIfPositive(
                "group.retention.hold",
                "bytes",
                "Expired commit log files that are kept for pending or unconsumed messages, on the replica that keeps the most.",
                group -> group.held().getBytes());
        all.addIfPositive(
                "group.retention.hold.until",
                "seconds",
                "Unix time at which the first of the held files is expected to be released.",
                group -> group.held().getUntilWallMs() / 1_000.0);
    }

    private void addIfPositive(String name, String unit, String help, ToDoubleFunction<GroupDeliveries> value) {
        add(
                name,
                unit,
                help,
                (group, tags) -> Stream.of(value.applyAsDouble(group))
                        .filter(number -> number > 0)
                        .map(number -> MultiGauge.Row.of(tags, number)));
    }

    private void add(
            String name, String unit, String help, BiFunction<GroupDeliveries, Tags, Stream<MultiGauge.Row<?>>> rows) {
        MultiGauge gauge = metrics.multiGauge(name, unit, help + SCOPE);
        metrics.beforeEachPage(() -> {
            List<MultiGauge.Row<?>> now = view.get().agents().deliveries().stream()
                    .flatMap(one -> rows.apply(
                            one,
                            Tags.of(
                                    "cluster",
                                    one.group().cluster(),
                                    "broker_name",
                                    one.group().brokerName())))
                    .collect(Collectors.toList());
            gauge.register(now, true);
        });
    }
}
