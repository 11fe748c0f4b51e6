package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.reports.ProblemReport;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Metrics of groups that are not well, so that alarms can name them. Only these have series, and only on the leader. */
public final class GroupProblemMetrics {
    /** A large cluster that is down must not flood Prometheus as well. */
    private static final int MAX_SERIES = 100;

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
        metrics.beforeEachPage(this::refresh);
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

    private List<MultiGauge.Row<?>> rows() {
        return problems.get().groups().entrySet().stream()
                .limit(MAX_SERIES)
                .map(group -> MultiGauge.Row.of(
                        Tags.of(
                                "cluster",
                                group.getKey().cluster(),
                                "broker_name",
                                group.getKey().brokerName(),
                                "reason",
                                group.getValue().reason().name(),
                                "severity",
                                group.getValue().severity().code()),
                        1))
                .collect(Collectors.toList());
    }
}
