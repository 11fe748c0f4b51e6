package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.MessageLoss;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Exports the open message losses. Every controller reports them, so that their alert also fires while there is no leader. */
final class MessageLossMetrics {
    private final Supplier<ControllerView> view;
    private final MultiGauge losses;
    private final MultiGauge messages;
    private final MultiGauge bytes;

    MessageLossMetrics(Metrics metrics, Supplier<ControllerView> view) {
        this.view = view;
        losses = metrics.multiGauge(
                "message.losses",
                "",
                "Open losses of messages that may have been acknowledged. Limited to 100 groups.");
        messages = metrics.multiGauge(
                "lost.messages", "", "Messages of open losses that an agent has counted and not yet resent.");
        bytes = metrics.multiGauge(
                "lost", "bytes", "Size of the open losses; an estimate until an agent has counted them.");
        metrics.gauge(
                "broker.groups.with.loss",
                "",
                "Groups with an open message loss.",
                view,
                now -> affected(now.get()).count());
        metrics.beforeEachPage(this::refresh);
    }

    private static Stream<BrokerGroup> affected(ControllerView view) {
        return StreamSupport.stream(view.metadata().groups().values().spliterator(), false)
                .filter(BrokerGroup::hasOpenLoss);
    }

    private void refresh() {
        List<BrokerGroup> groups =
                affected(view.get()).limit(GroupProblemMetrics.MAX_SERIES).toList();
        losses.register(rows(groups, loss -> 1), true);
        messages.register(rows(groups, MessageLoss::lostMessages), true);
        bytes.register(rows(groups, MessageLoss::bytes), true);
    }

    private static List<MultiGauge.Row<?>> rows(List<BrokerGroup> groups, ToLongFunction<MessageLoss> value) {
        return groups.stream()
                .map(group -> MultiGauge.Row.of(
                        Tags.of(
                                "cluster",
                                group.key().cluster(),
                                "broker_name",
                                group.key().brokerName()),
                        group.losses().stream()
                                .filter(MessageLoss::isOpen)
                                .mapToLong(value)
                                .sum()))
                .collect(Collectors.toList());
    }
}
