package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.simulation.DegradedCluster.Damage;
import io.mqcontroller.agent.simulation.DegradedCluster.Outcome;
import io.mqcontroller.proto.controller.Outlook;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.proto.controller.Survival;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Pairs one answer in the leader's status with what happened when its failure was caused.
 *
 * @param kind the failure and the question, such as {@code CRASH writes}
 * @param held whether what a "yes" promises came true, after every failure that the answer covers
 * @param settled see {@link DegradedCluster#isSettled}
 */
@NullMarked
record Claim(String kind, Outlook outlook, boolean held, boolean settled, String story) {

    /** Causes each failure about which the status of this seed's cluster says something, each in a run of its own. */
    static List<Claim> allOf(long seed) {
        return new Trial(seed).claims();
    }

    boolean says(String verdict) {
        return outlook.getVerdict().equals(verdict);
    }

    /** A "no" for the messages only says that they can be lost, so it is never refuted. */
    boolean isRefuted() {
        return says("YES") ? !held : says("NO") && held && settled && !kind.endsWith("messages");
    }

    Claim saying(String verdict) {
        return new Claim(kind, outlook.toBuilder().setVerdict(verdict).build(), held, settled, story);
    }

    @Override
    public String toString() {
        return kind + " is " + outlook.getVerdict() + " " + outlook.getObstaclesList() + ", but "
                + (held ? "it held" : "it did not hold") + "; " + story;
    }

    private static final class Trial {
        private final long seed;
        private final DegradedCluster witness;
        private final SortedMap<String, Outcome> byMachine = new TreeMap<>();
        private final SortedMap<String, Outcome> byZone = new TreeMap<>();
        private final SortedMap<String, Outcome> byFailure = new TreeMap<>();
        private final List<Claim> claims = new ArrayList<>();

        Trial(long seed) {
            this.seed = seed;
            witness = new DegradedCluster(seed);
        }

        List<Claim> claims() {
            Deployment deployment = witness.deployment();
            for (String host : deployment.hosts()) {
                byMachine.put(host, cause(cluster -> cluster.on(host), Damage.DESTROYED));
            }
            for (SimProcess process : witness.all(one -> !deployment.zoneOf(one).isEmpty())) {
                byZone.computeIfAbsent(
                        deployment.zoneOf(process),
                        zone -> cause(
                                cluster -> cluster.all(
                                        one -> deployment.zoneOf(one).equals(zone)),
                                Damage.DESTROYED));
            }
            witness.status().getSurvivesList().forEach(this::add);
            witness.status().getPlacesList().forEach(this::add);
            Outcome alone = cause(cluster -> cluster.all(SimController.class::isInstance), Damage.DESTROYED);
            add("without quorum writes", "", witness.status().getWithoutQuorum(), List.of(alone), Outcome::writes);
            return claims;
        }

        private void add(Survival survival) {
            List<Outcome> outcomes = switch (survival.getFailure()) {
                case "CRASH" -> List.of(cause(DegradedCluster::master, Damage.KILLED));
                case "POWER_CUT" -> List.of(cause(cluster -> cluster.all(_ -> true), Damage.POWER_CUT));
                case "LOST_DISK" -> List.of(cause(DegradedCluster::master, Damage.DESTROYED));
                case "LOST_MACHINE" -> List.copyOf(byMachine.values());
                case "LOST_ZONE" -> List.copyOf(byZone.values());
                default -> throw new AssertionError("the simulation cannot cause " + survival.getFailure());
            };
            add(survival.getFailure() + " messages", "", survival.getMessages(), outcomes, Outcome::messages);
            add(survival.getFailure() + " writes", "", survival.getWrites(), outcomes, Outcome::writes);
        }

        private void add(PlaceSurvival place) {
            boolean isZone = place.getMachine().isEmpty();
            String kind = isZone ? "zone" : "machine";
            String name = isZone ? place.getZone() : place.getMachine();
            List<Outcome> outcome = List.of(Objects.requireNonNull((isZone ? byZone : byMachine).get(name)));
            add(kind + " messages", name, place.getMessages(), outcome, Outcome::messages);
            add(kind + " writes", name, place.getWrites(), outcome, Outcome::writes);
            add(kind + " quorum", name, place.getQuorum(), outcome, Outcome::quorum);
        }

        private void add(
                String kind, String place, Outlook outlook, List<Outcome> outcomes, Predicate<Outcome> promise) {
            claims.add(new Claim(
                    kind,
                    outlook,
                    outcomes.stream().allMatch(promise),
                    witness.isSettled(),
                    (place + " " + witness).strip()));
        }

        private Outcome cause(Function<DegradedCluster, List<SimProcess>> failing, Damage damage) {
            String failure =
                    failing.apply(witness).stream().map(process -> process.name).toList() + " " + damage;
            return byFailure.computeIfAbsent(failure, _ -> {
                DegradedCluster cluster = new DegradedCluster(seed);
                if (!cluster.status().getSurvivesList().equals(witness.status().getSurvivesList())) {
                    throw new AssertionError("the replay has reached another state: " + cluster);
                }
                try {
                    return cluster.suffer(failing.apply(cluster), damage);
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError(failure + " in " + cluster, e);
                }
            });
        }
    }
}
