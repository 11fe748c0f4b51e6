package io.mqcontroller.server.metrics;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.server.metrics.GroupGauge.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Exports the {@link GroupGauges} and {@link GroupTotals} from one view of the controller for each scrape.
 *
 * <p>One rule bounds the series: a gauge covers at most {@value #MAX_GROUPS} groups, the most troubled first, and otherwise the first by
 * name. Each value of the label {@code reason} counts as a gauge of its own, so that many groups with one problem never silence the alert
 * of another.
 */
@NullMarked
public final class GroupMetrics {
    static final int MAX_GROUPS = 500;

    /** A view normally is at most 2 s old, plus a second for each 10,000 groups. One that is over twice as old proves nothing. */
    private static final long MAX_AGE_MS = 5_000;

    private static final int GROUPS_FOR_EACH_MS_OF_AGE = 5;

    private final Supplier<ControllerView> views;
    private final LongSupplier viewAgeMs;
    private final BooleanSupplier leads;
    private final List<GroupGauge> gauges = new ArrayList<>(GroupGauges.ALWAYS);

    /** The order in which groups are chosen. */
    private enum Rank {
        CRITICAL,
        WARNING,
        LAGGING,
        INFO,
        HEALTHY;

        static Rank of(GroupStatus group) {
            return switch (group.getProblem().getSeverity()) {
                case "critical" -> CRITICAL;
                case "warning" -> WARNING;
                default -> GroupStates.lags(group) ? LAGGING : group.hasProblem() ? INFO : HEALTHY;
            };
        }
    }

    /**
     * Registers the gauges that every controller has.
     *
     * @param leads whether this controller is Raft's leader now, which a view learns only later
     * @param perBroker the value of {@code metricsPerBroker}
     * @param apache adds the gauges of {@code metricsApacheNames}, and lifts the bound for all that have RocketMQ's names
     */
    public static void register(
            Metrics metrics,
            Supplier<ControllerView> views,
            LongSupplier viewAgeMs,
            BooleanSupplier leads,
            boolean perBroker,
            Optional<ApacheMetrics> apache) {
        GroupMetrics all = new GroupMetrics(views, viewAgeMs, leads);
        all.gauges.addAll(perBroker ? GroupGauges.PER_BROKER : List.of());
        all.gauges.addAll(GroupGauges.ofRocketMqGuides(apache.isPresent() ? Scope.ALL : Scope.CHOSEN));
        apache.ifPresent(names -> all.gauges.add(names.activeBrokers()));
        metrics.addText(all::appendTo);
    }

    private GroupMetrics(Supplier<ControllerView> views, LongSupplier viewAgeMs, BooleanSupplier leads) {
        this.views = views;
        this.viewAgeMs = viewAgeMs;
        this.leads = leads;
    }

    private void appendTo(StringBuilder page) {
        // The age first, so that it is never that of a newer view.
        long ageMs = viewAgeMs.getAsLong();
        ControllerView view = views.get();
        boolean knowsLiveness = view.leading()
                && leads.getAsBoolean()
                && ageMs <= MAX_AGE_MS + view.groups().size() / GROUPS_FOR_EACH_MS_OF_AGE;
        List<Collected> collected = gauges.stream()
                .filter(gauge -> knowsLiveness || gauge.scope() == Scope.AFFECTED_ON_ALL_CONTROLLERS)
                .map(Collected::new)
                .toList();
        GroupTotals totals = new GroupTotals(view, knowsLiveness);
        Set<GroupName> chosen = knowsLiveness ? choose(view.groups().values()) : Set.of();
        boolean coversAll = collected.stream().anyMatch(one -> one.gauge.scope() == Scope.ALL);
        view.withCounters(group -> coversAll || chosen.contains(group.getGroup()))
                .forEachOrdered(group -> {
                    totals.visit(group);
                    boolean isChosen = chosen.contains(group.getGroup());
                    for (Collected gauge : collected) {
                        gauge.visit(group, isChosen);
                    }
                });
        totals.gauges().forEach(gauge -> gauge.appendTo(page));
        collected.forEach(gauge -> gauge.text.appendTo(page));
    }

    /** The groups come in the order of their names, so none need be sorted. */
    private static Set<GroupName> choose(Collection<GroupStatus> groups) {
        Map<Rank, List<GroupName>> ranked = new EnumMap<>(Rank.class);
        for (GroupStatus group : groups) {
            ranked.computeIfAbsent(Rank.of(group), _ -> new ArrayList<>()).add(group.getGroup());
        }
        return ranked.values().stream().flatMap(List::stream).limit(MAX_GROUPS).collect(Collectors.toSet());
    }

    /** Collects the series of one gauge during one scrape. */
    private static final class Collected implements GroupGauge.Series {
        private final GroupGauge gauge;
        private final GaugeText text;
        private final Map<String, Set<GroupName>> groupsByReason = new HashMap<>();
        private GroupName group = GroupName.getDefaultInstance();

        Collected(GroupGauge gauge) {
            this.gauge = gauge;
            boolean leaderOnly = gauge.scope() != Scope.AFFECTED_ON_ALL_CONTROLLERS;
            text = new GaugeText(gauge.name(), gauge.help() + (leaderOnly ? " Leader only." : ""));
        }

        void visit(GroupStatus status, boolean chosen) {
            if (chosen || gauge.scope() != Scope.CHOSEN) {
                group = status.getGroup();
                gauge.select().accept(status, this);
            }
        }

        @Override
        public void add(double value, String... labels) {
            if (admits(labels.length > 0 && labels[0].equals(REASON) ? labels[1] : "")) {
                String[] all = Arrays.copyOf(labels, labels.length + 4);
                all[labels.length] = "cluster";
                all[labels.length + 1] = group.getCluster();
                all[labels.length + 2] = gauge.nameLabel();
                all[labels.length + 3] = group.getBrokerName();
                text.add(value, all);
            }
        }

        private boolean admits(String reason) {
            if (gauge.scope() == Scope.ALL || gauge.scope() == Scope.CHOSEN) {
                return true;
            }
            Set<GroupName> admitted = groupsByReason.computeIfAbsent(reason, _ -> new HashSet<>());
            if (admitted.size() < MAX_GROUPS) {
                admitted.add(group);
            }
            return admitted.contains(group);
        }
    }
}
