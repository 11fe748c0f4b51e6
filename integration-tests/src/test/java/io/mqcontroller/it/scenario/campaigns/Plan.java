package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.scenario.campaigns.IncidentKind.Lane;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one run consists of: a cluster, and what is done to it. All of it follows from the seed.
 *
 * @param closed TLS everywhere, and nobody without a login changes anything
 */
record Plan(long seed, int controllers, boolean closed, List<GroupPlan> groups, List<Incident> incidents) {
    private static final int FIRST_AFTER_MS = 3_000;
    private static final int LONGEST_MS = 15_000;
    private static final int LONGEST_REST_MS = 15_000;
    private static final int START_OF_A_BROKER_MS = 10_000;

    /**
     * What a machine can bear, and what is to be tried.
     *
     * @param ours false: Apache's controllers and unmodified brokers, under the same incidents
     */
    record Scope(boolean ours, int brokers, int lengthMs, Set<IncidentKind> kinds) {}

    Plan {
        groups = List.copyOf(groups);
        incidents = List.copyOf(incidents);
    }

    static Plan draw(long seed, Scope scope) {
        SplittableRandom random = new SplittableRandom(seed);
        SplittableRandom ofCluster = random.split();
        int controllers = ofCluster.nextInt(5) == 0 ? 5 : 3;
        boolean closed = ofCluster.nextBoolean() && scope.ours();
        List<GroupPlan> groups = new ArrayList<>();
        for (int left = scope.brokers(); left >= 2 && groups.size() < 6; ) {
            int replicas = left == 3 || left > 4 && ofCluster.nextInt(3) == 0 ? 3 : 2;
            String name = "broker-" + (char) ('a' + groups.size());
            groups.add(GroupPlan.draw(name, replicas, scope.ours(), ofCluster.split()));
            left -= replicas;
        }

        List<Incident> incidents = new ArrayList<>();
        incidents.addAll(lane(kind -> kind.lane() == Lane.CONTROLLERS, scope, groups.size(), random.split()));
        incidents.addAll(lane(kind -> kind.lane() == Lane.NETWORK, scope, groups.size(), random.split()));
        for (int group = 0; group < groups.size(); group++) {
            int own = group;
            lane(kind -> kind.lane() == Lane.BROKERS, scope, groups.size(), random.split()).stream()
                    .map(incident -> new Incident(0, incident.kind(), own, incident.beginMs(), incident.lengthMs()))
                    .forEach(incidents::add);
        }
        // Each in a third of the runs, for they slow everything down, and some faults need a quick cluster to show.
        for (Lane lane : List.of(Lane.CLOCKS, Lane.DELAYS, Lane.LIMITS)) {
            SplittableRandom ofLane = random.split();
            if (ofLane.nextInt(3) == 1) {
                incidents.addAll(lane(kind -> kind.lane() == lane, scope, groups.size(), ofLane));
            }
        }
        return new Plan(seed, controllers, closed, groups, numbered(incidents));
    }

    /** One after the other: what is done to one part of the cluster never overlaps. */
    private static List<Incident> lane(
            Predicate<IncidentKind> wanted, Scope scope, int groups, SplittableRandom random) {
        List<IncidentKind> kinds = Stream.of(IncidentKind.values())
                .filter(wanted)
                .filter(scope.kinds()::contains)
                .toList();
        List<Incident> incidents = new ArrayList<>();
        int atMs = FIRST_AFTER_MS + random.nextInt(LONGEST_REST_MS);
        while (!kinds.isEmpty() && atMs < scope.lengthMs()) {
            IncidentKind kind = kinds.get(random.nextInt(kinds.size()));
            // Half of them are over before anybody has given up waiting.
            int lengthMs = 200 + random.nextInt(random.nextBoolean() ? 2_000 : LONGEST_MS);
            incidents.add(new Incident(0, kind, random.nextInt(groups), atMs, lengthMs));
            int restMs = kind.lane() == Lane.BROKERS ? START_OF_A_BROKER_MS : 2_000;
            atMs += lengthMs + restMs + random.nextInt(LONGEST_REST_MS);
        }
        return incidents;
    }

    private static List<Incident> numbered(List<Incident> incidents) {
        List<Incident> numbered = new ArrayList<>();
        incidents.stream()
                .sorted(Comparator.comparingInt(Incident::beginMs))
                .forEach(incident -> numbered.add(new Incident(
                        numbered.size() + 1,
                        incident.kind(),
                        incident.group(),
                        incident.beginMs(),
                        incident.lengthMs())));
        return numbered;
    }

    boolean strikes(Lane lane) {
        return incidents.stream().anyMatch(incident -> incident.kind().lane() == lane);
    }

    /** Names of the groups that are like this. */
    Set<String> names(Predicate<GroupPlan> wanted) {
        return groups.stream().filter(wanted).map(GroupPlan::name).collect(Collectors.toSet());
    }

    /** The same without what the first release does not know, or fails at by itself. */
    Plan forFirstRelease() {
        return new Plan(
                seed,
                controllers,
                false,
                groups.stream().map(GroupPlan::ordinary).toList(),
                incidents);
    }

    /** The same with these incidents only. */
    Plan withOnly(List<Incident> kept) {
        return new Plan(seed, controllers, closed, groups, kept);
    }

    @Override
    public String toString() {
        return "seed " + seed + ": " + controllers + " controllers" + (closed ? ", closed" : "") + "\n"
                + Stream.concat(groups.stream(), incidents.stream())
                        .map(part -> "  " + part + "\n")
                        .collect(Collectors.joining());
    }
}
