package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.reports.ProblemReport;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Metrics of groups that are not well, so that alarms can name them. Only these have series of their own. */
public final class GroupProblemMetrics {
    /** A large cluster that is down must not flood Prometheus as well. */
    static final int MAX_SERIES = 100;

    private final Supplier<ControllerView> view;
    private final Supplier<ProblemReport> problems;
    private final MultiGauge problem;
    private final MultiGauge replicaProblem;

    /** Registers the metrics; they are updated for each scrape. */
    public GroupProblemMetrics(Metrics metrics, Supplier<ControllerView> view, Supplier<ProblemReport> problems) {
        this.view = Objects.requireNonNull(view, "view");
        this.problems = Objects.requireNonNull(problems, "problems");
        problem = metrics.multiGauge(
                "group.problem",
                "",
                "1 for a group with a problem; reason is its worst one. Limited to the worst 100 groups. Leader only.");
        replicaProblem = metrics.multiGauge(
                "replica.problem",
                "",
                "1 for a replica that has an identity conflict, or is in sync but unfit. Limited to 100 series. Leader only.");
        metrics.gauge(
                "broker.groups.paused",
                "",
                "Groups whose automatic elections are paused.",
                view,
                now -> paused(now.get().metadata()));
        metrics.gauge(
                "broker.groups.flapping",
                "",
                "Groups that have lost their master repeatedly in the last 10 minutes. Leader only.",
                view,
                now -> flapping(now.get()));
        new MessageLossMetrics(metrics, view);
        new SendMetrics(metrics, view);
        DeliveryMetrics.register(metrics, view);
        metrics.beforeEachPage(this::refresh);
    }

    private static long paused(ClusterMetadata metadata) {
        return StreamSupport.stream(metadata.groups().values().spliterator(), false)
                .filter(group -> metadata.pauseOf(group).isPresent())
                .count();
    }

    private static double flapping(ControllerView view) {
        return view.leading() ? view.problems().flapping().size() : Double.NaN;
    }

    private void refresh() {
        problem.register(view.get().leading() ? rows() : List.of(), true);
        replicaProblem.register(view.get().leading() ? replicaRows() : List.of(), true);
    }

    private List<MultiGauge.Row<?>> replicaRows() {
        return view.get().problems().replicas().stream()
                .limit(MAX_SERIES)
                .map(replica -> MultiGauge.Row.of(
                        Tags.of(
                                "cluster",
                                replica.group().cluster(),
                                "broker_name",
                                replica.group().brokerName(),
                                "broker_id",
                                replica.id().toString(),
                                "reason",
                                replica.kind().name()),
                        1))
                .collect(Collectors.toList());
    }

    /** A problem that a loss or a pause hides keeps its series, because alerts select by its reason. */
    private List<MultiGauge.Row<?>> rows() {
        Stream<Tags> worst = problems.get().groups().entrySet().stream()
                .limit(MAX_SERIES)
                .map(group -> tags(group.getKey(), group.getValue().reason()));
        // A single replica may be intended, which only the report knows.
        Stream<Tags> hidden = view.get().problems().list().stream()
                .flatMap(found -> found.hidden().stream())
                .filter(found -> found.reason() != Reason.ONE_REPLICA)
                .limit(MAX_SERIES)
                .map(found -> tags(found.group().key(), found.reason()));
        return Stream.concat(worst, hidden)
                .distinct()
                .map(tags -> MultiGauge.Row.of(tags, 1))
                .collect(Collectors.toList());
    }

    private static Tags tags(GroupKey group, Reason reason) {
        return Tags.of(
                "cluster",
                group.cluster(),
                "broker_name",
                group.brokerName(),
                "reason",
                reason.name(),
                "severity",
                reason.effect().severity().code());
    }
}
