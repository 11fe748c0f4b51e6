package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.Survival.Obstacle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Decides whether the majority of the controllers survives the loss of any zone. */
@NullMarked
public final class ControllerZones {

    private ControllerZones() {}

    /** @param byId the zone of each controller, where it is known */
    public static Optional<Obstacle> obstacle(Map<String, String> byId, List<String> voters) {
        List<String> zones =
                voters.stream().filter(byId::containsKey).map(byId::get).toList();
        // A controller is in some zone, even if that is not known.
        if (2 * Math.max(1, SurvivalRules.largestZone(zones)) >= voters.size()) {
            return Optional.of(Obstacle.MAJORITY_NEEDS_ZONE);
        }
        return zones.size() < voters.size() ? Optional.of(Obstacle.CONTROLLER_ZONE_UNKNOWN) : Optional.empty();
    }
}
