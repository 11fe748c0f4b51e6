package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.Survival.Obstacle;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Holds the zone of each controller, by its id, and decides whether their majority survives the loss of any zone. */
@NullMarked
public record ControllerZones(SortedMap<String, String> byId) {
    public static final ControllerZones UNKNOWN = new ControllerZones(new TreeMap<>());

    public ControllerZones {
        byId = Collections.unmodifiableSortedMap(new TreeMap<>(byId));
    }

    public Optional<Obstacle> obstacle(List<String> voters) {
        List<String> zones =
                voters.stream().filter(byId::containsKey).map(byId::get).toList();
        // A controller is in some zone, even if that is not known.
        if (2 * Math.max(1, SurvivalRules.largestZone(zones)) >= voters.size()) {
            return Optional.of(Obstacle.MAJORITY_NEEDS_ZONE);
        }
        return zones.size() < voters.size() ? Optional.of(Obstacle.CONTROLLER_ZONE_UNKNOWN) : Optional.empty();
    }
}
