package io.mqcontroller.screens;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Scrapes {@code /metrics} of one controller, and reduces it to claims. */
final class MetricsScreen {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private final ScriptedCluster cluster;
    private final String source;
    private final List<Series> all;

    private record Series(String name, Map<String, String> labels, double value) {
        static Series of(String line) {
            return new Series(
                    line.split("[{ ]", 2)[0],
                    LABEL.matcher(line)
                            .results()
                            .collect(Collectors.toMap(label -> label.group(1), label -> label.group(2))),
                    Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
        }

        String label(String label) {
            return labels.getOrDefault(label, "");
        }
    }

    MetricsScreen(ScriptedCluster cluster, int controller) throws IOException, InterruptedException {
        this.cluster = cluster;
        source = "/metrics of n" + controller;
        all = cluster.controllers
                .page(controller, "/metrics")
                .lines()
                .filter(line -> line.startsWith("mqcontroller_") || line.startsWith("rocketmq_"))
                .filter(line -> !line.contains("_seconds_bucket{") && !line.contains("_total{"))
                .map(Series::of)
                .toList();
    }

    void readLeader(Claims claims) {
        readReplicated(claims);
        readLiveTotals(claims);
        for (String what : List.of("messages", "writes")) {
            named("mqcontroller_broker_groups_keeping_" + what)
                    .filter(series -> series.value() > 0)
                    .forEach(series -> claims.of(source, Claims.CLUSTER)
                            .says(
                                    "groups with " + series.label("verdict") + " to keeping " + what + " after "
                                            + series.label("failure").toLowerCase(Locale.ROOT),
                                    (long) series.value()));
        }
        cluster.groups.forEach(group -> readGroup(group, claims.of(source, group.name)));
    }

    /** A follower has only the replicated facts, and must not make up the others. */
    void readFollower(Claims claims) {
        readReplicated(claims);
        Set<String> ofLosses =
                Set.of("mqcontroller_lost_messages", "mqcontroller_lost_bytes", "mqcontroller_message_losses");
        List<Series> live = all.stream()
                .filter(series -> series.labels().containsKey("verdict")
                        || (series.labels().containsKey("broker_name") && !ofLosses.contains(series.name())))
                .toList();
        assertEquals(List.of(), live, source);
        assertEquals("unknown", total("mqcontroller_replicas_alive"), source);
    }

    void readLiveTotals(Claims claims) {
        Claims.About screen = claims.of(source, Claims.CLUSTER);
        screen.says("groups without a master", total("mqcontroller_masters_missing"));
        screen.says("live replicas", total("mqcontroller_replicas_alive"));
    }

    private void readReplicated(Claims claims) {
        claims.of(source, Claims.CLUSTER).says("groups", total("mqcontroller_broker_groups"));
        for (ScriptedGroup group : cluster.groups) {
            claims.of(source, group.name).says("lost messages", sum(of("mqcontroller_lost_messages", group)));
        }
    }

    private void readGroup(ScriptedGroup group, Claims.About screen) {
        Optional<Series> master = of("mqcontroller_group_master", group).findFirst();
        screen.says("master", master.map(series -> series.label("broker_id")).orElse("0"));
        screen.says(
                "address of the master",
                master.map(series -> series.label("address")).orElse("none"));
        screen.says("number in sync", sum(of("mqcontroller_group_in_sync_replicas", group)));
        // Before the first election no replica is a slave.
        if (!group.syncStateSet.isEmpty()) {
            screen.says(
                    "alive",
                    Stream.concat(
                                    master.stream().filter(series -> series.value() == 1),
                                    of("rocketmq_broker_status", group)
                                            .filter(series ->
                                                    !series.label("status").equals("DEAD")))
                            .map(series -> series.label("broker_id"))
                            .sorted()
                            .toList());
        }
        Map<String, String> severities = of("mqcontroller_group_problem", group)
                .collect(Collectors.toMap(series -> series.label("reason"), series -> series.label("severity")));
        String worst = DocumentedProblem.of(severities.keySet()).stream()
                .map(DocumentedProblem::code)
                .findFirst()
                .orElse("none");
        screen.says("problem", worst);
        screen.says("severity", severities.getOrDefault(worst, "none"));
        Set<String> risks = of("mqcontroller_group_risk", group)
                .map(series -> series.label("reason"))
                .collect(Collectors.toCollection(TreeSet::new));
        screen.says("risks", risks);
        screen.says("a companion is not ready", risks.contains("COMPANION_NOT_READY"));
    }

    private String total(String name) {
        double value = named(name).findFirst().orElseThrow().value();
        return Double.isNaN(value) ? "unknown" : Long.toString((long) value);
    }

    private static long sum(Stream<Series> series) {
        return (long) series.mapToDouble(Series::value).sum();
    }

    private Stream<Series> of(String name, ScriptedGroup group) {
        return named(name).filter(series -> series.label("broker_name").equals(group.name));
    }

    private Stream<Series> named(String name) {
        return all.stream().filter(series -> series.name().equals(name));
    }
}
